"""Streams and files on web servers: certificates, passwords and playlists."""

import gzip
import hashlib
import re
import select
import shutil
import socket
import ssl
import struct
import subprocess
import sys
from base64 import b64encode
from collections.abc import Callable, Iterator
from contextlib import ExitStack, suppress
from http.client import parse_headers
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import islice
from pathlib import Path
from threading import Event, Thread
from urllib.parse import unquote, urlsplit
from urllib.request import parse_http_list, parse_keqv_list

import av
import numpy as np
import pytest
from stand_ins.limits import set_limits
from stand_ins.web import resolve_every_name_to, resolve_only

from isomer.cli.main import main
from isomer.errors import InputError
from isomer.media.streams.network_stream import NetworkStream
from isomer.media.streams.pacing import Timing
from isomer.media.streams.web_session import is_local

FRAMES = 12
pytestmark = pytest.mark.skipif(not shutil.which("openssl"), reason="openssl makes the certificates")
DIALECT = "HTTP/1.0 "  # with two blanks before the status, which FFmpeg accepts and HTTPX does not


class Server(ThreadingHTTPServer):
    """Serves a folder with ranges, `/moved/...` as a redirection, and with a password if it has `challenges`."""

    def __init__(self, folder: Path, certificate: Path | None) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.folder, self.paths, self.challenges = folder, list[str](), list[str]()
        self.url = f"http{'s' * bool(certificate)}://127.0.0.1:{self.server_port}"
        self.protocol, self.compresses = "HTTP/1.0", False
        self.has_ranges, self.framing, self.version = True, "length", "1"
        self.limit: Callable[[str, int], int | None] = lambda path, start: None  # bytes after which an answer breaks
        self.redirections: dict[str, tuple[int, str]] = {}
        self.logins = list[str]()
        self.on_request: Callable[[str], object] = lambda _: None
        if certificate:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(certificate, certificate.with_suffix(".key"))
            self.socket = context.wrap_socket(self.socket, server_side=True)

    def handle_error(self, request: object, client_address: object) -> None:
        """Say nothing of a client that hangs up, because a later test would take that for Isomer's output."""
        if not isinstance(sys.exception(), OSError):
            super().handle_error(request, client_address)


class Handler(BaseHTTPRequestHandler):
    server: Server

    def do_GET(self) -> None:
        self.server.paths.append(self.path)
        self.server.on_request(self.path)
        self.server.logins += [value for name, value in self.headers.items() if "authorization" in name.lower()]
        self.path = urlsplit(self.path).path  # as a proxy, it gets whole addresses
        file = self.server.folder / unquote(self.path[1:])
        if self.server.challenges and not self.has_password():
            self.answer("401 No", *(f"WWW-Authenticate: {challenge}" for challenge in self.server.challenges))
        elif self.path.startswith("/moved/"):
            self.answer("302 Found", f"Location: {self.path.removeprefix('/moved')}")
        elif redirection := self.server.redirections.get(self.path):
            self.answer(f"{redirection[0]} Moved", f"Location: {redirection[1]}")
        elif not file.is_file():
            self.answer("404 No")
        elif self.server.compresses and file.suffix == ".m3u8":
            self.answer("200 OK", "Content-Encoding: gzip", body=gzip.compress(file.read_bytes()))
        elif not self.server.has_ranges:
            self.answer("200 OK", body=file.read_bytes(), limit=self.server.limit(self.path, 0))
        else:
            data, (first, last) = file.read_bytes(), self.headers.get("Range", "bytes=0-")[6:].split("-")
            start, end = int(first), int(last or len(data) - 1)
            headers = f"Content-Range: bytes {start}-{end}/{len(data)}", f'ETag: "{self.server.version}"'
            self.answer("206 Part", *headers, body=data[start : end + 1], limit=self.server.limit(self.path, start))

    def do_CONNECT(self) -> None:
        with socket.create_connection(("127.0.0.1", int(self.path.partition(":")[2]))) as host, suppress(OSError):
            self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n")
            other = {host: self.connection, self.connection: host}
            while data := (sender := select.select(list(other), [], [])[0][0]).recv(2**16):
                other[sender].sendall(data)

    def has_password(self) -> bool:
        def md5(*parts: str) -> str:
            return hashlib.md5(":".join(parts).encode()).hexdigest()

        scheme, _, answer = self.headers.get("Authorization", "").partition(" ")
        if scheme != "Digest":
            return answer == b64encode(b"anna:p@ss").decode()
        fields = parse_keqv_list(parse_http_list(answer))
        secret = md5("anna", "camera", "p@ss")
        if fields.get("algorithm") == "MD5-sess":
            secret = md5(secret, "1", fields["cnonce"])
        return fields["response"] == md5(secret, "1", fields["nc"], fields["cnonce"], "auth", md5("GET", self.path))

    def answer(self, status: str, *headers: str, body: bytes = b"", limit: int | None = None) -> None:
        if self.server.framing == "chunks":
            headers, body = (*headers, "Transfer-Encoding: chunked"), b"%x\r\n%s\r\n0\r\n\r\n" % (len(body), body)
        elif self.server.framing != "none":
            headers = *headers, f"Content-Length: {2**31 - 1 if self.server.framing == 'endless' else len(body)}"
        lines = f"{self.server.protocol} {status}", *headers, "Connection: close"
        with suppress(OSError):
            self.wfile.write("\r\n".join(lines).encode() + b"\r\n\r\n" + body[:limit])


def write_video(path: Path, side: int, **options: str) -> None:
    """Write noise, which makes a file larger than FFmpeg's buffer, with a key frame every second."""
    path.parent.mkdir(exist_ok=True)
    with av.open(str(path), "w", container_options=options) as container:
        stream = container.add_stream("libx264", 4, {"g": "4", "crf": "10", "preset": "ultrafast"})
        assert isinstance(stream, av.VideoStream)
        stream.cctx.width = stream.cctx.height = side
        for image in np.random.default_rng(0).integers(0, 256, (FRAMES, side, side, 3), np.uint8):
            container.mux(stream.encode(av.VideoFrame.from_ndarray(image, "rgb24")))
        container.mux(stream.encode())


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a folder with videos, playlists and certificates: an authority's, one signed by it, and a camera's."""
    folder = tmp_path_factory.mktemp("site")
    signed = ["-CA", "authority.pem", "-CAkey", "authority.key", "-addext", "basicConstraints=critical,CA:FALSE"]
    for name, words in {
        "authority": ["-addext", "keyUsage=keyCertSign"],
        "signed": [*signed, "-addext", "subjectAltName=IP:127.0.0.1,DNS:video.test"],
        "misnamed": [*signed, "-addext", "subjectAltName=DNS:other.test"],
        "camera": [],
    }.items():
        command = f"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN={name} -keyout {name}.key -out {name}.pem"
        subprocess.run([*command.split(), *words], cwd=folder, check=True, capture_output=True)
    write_video(folder / "clip.mp4", 128)
    write_video(folder / "fast.mp4", 128, movflags="faststart")
    write_video(folder / "clip.mkv", 128)
    write_video(folder / "clip.ts", 128)
    for side in (32, 64, 96):
        write_video(folder / str(side) / "list.m3u8", side, hls_time="1")
    renditions = [f"#EXT-X-STREAM-INF:BANDWIDTH=9,RESOLUTION={s}x{s}\r\n{s}/list.m3u8\r\n" for s in (32, 96, 64)]
    (folder / "master.m3u8").write_bytes("".join(["#EXTM3U\r\n", *renditions]).encode())
    return folder


type Serve = Callable[..., Server]


@pytest.fixture
def serve(site: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Serve]:
    """Yield a function that starts a server, given the name of its certificate. The authority is trusted."""
    monkeypatch.setenv("SSL_CERT_FILE", str(site / "authority.pem"))
    monkeypatch.setenv("no_proxy", "*")
    set_limits(web_video_pauses=(0, 0, 0))

    def start(certificate: str = "") -> Server:
        server = stack.enter_context(Server(site, site / f"{certificate}.pem" if certificate else None))
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        stack.callback(server.shutdown)
        return server

    with ExitStack() as stack:
        yield start


def read_sides(url: str, max_pixels: int = 2**20) -> list[int]:
    return [frame.size[0] for frame in NetworkStream(url, max_pixels, Event())]


@pytest.mark.filterwarnings("error::UserWarning")
@pytest.mark.parametrize(("name", "side"), [("clip.mp4", 128), ("master.m3u8", 96)])
def test_a_valid_certificate_is_accepted_in_silence(serve: Serve, name: str, side: int) -> None:
    assert read_sides(f"{serve('signed').url}/{name}") == [side] * FRAMES


@pytest.mark.parametrize("certificate", ["camera", "misnamed"])
def test_a_host_gets_no_request_until_its_certificate_is_named(
    serve: Serve, site: Path, certificate: str, monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    server = serve(certificate)
    assert main(["live", f"{server.url.replace('//', '//anna:s3cret@')}/clip.mp4"]) == 2
    message = capfd.readouterr().err
    assert re.fullmatch(r".*127.0.0.1: its certificate cannot be verified \(.+\); .*SSL_CERT_FILE.*\n", message)
    assert "s3cret" not in message
    assert not server.paths
    monkeypatch.setenv("SSL_CERT_FILE", str(site / f"{certificate}.pem"))
    assert read_sides(f"{server.url}/clip.mp4") == [128] * FRAMES


def test_another_certificate_than_the_named_one_is_refused(
    serve: Serve, site: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(site / "signed.pem"))
    with pytest.raises(InputError, match="SSL_CERT_FILE"):
        read_sides(f"{serve('camera').url}/clip.mp4")


def test_no_redirection_leads_from_https_to_http(serve: Serve) -> None:
    portal, secure, plain = serve(), serve("signed"), serve()
    portal.redirections = {"/up": (302, f"{secure.url}/clip.mp4"), "/down": (302, f"{secure.url}/down")}
    secure.redirections = {"/down": (302, f"{plain.url}/clip.mp4")}
    assert read_sides(f"{portal.url}/up") == [128] * FRAMES
    for server in (portal, secure):
        with pytest.raises(InputError, match="from https to http"):
            read_sides(f"{server.url}/down")
    assert not plain.paths


@pytest.mark.parametrize(
    "lines",
    [
        "#EXT-X-STREAM-INF:BANDWIDTH=9\n{plain}/32/list.m3u8",
        "#EXTINF:1,\n{plain}/32/list0.ts",
        "#EXTINF:1,\n/down.ts",
        '#EXT-X-KEY:METHOD=AES-128,URI="{plain}/key"\n#EXTINF:1,\n/32/list0.ts',
        '#EXT-X-MAP:URI="{plain}/32/list0.ts"\n#EXTINF:1,\n{plain}/32/list1.ts',
    ],
)
def test_no_playlist_leads_from_https_to_http(serve: Serve, site: Path, lines: str) -> None:
    secure, plain = serve("signed"), serve()
    secure.redirections = {"/down.ts": (302, f"{plain.url}/32/list0.ts")}
    (site / "down.m3u8").write_text(
        f"#EXTM3U\n#EXT-X-TARGETDURATION:1\n{lines}\n#EXT-X-ENDLIST\n".format(plain=plain.url)
    )
    with pytest.raises(InputError, match="from https to http"):
        read_sides(f"{secure.url}/down.m3u8")
    assert not plain.paths


@pytest.mark.parametrize("first", [0, 2])
def test_the_hosts_of_segments_are_verified_too(
    serve: Serve, site: Path, first: int, caplog: pytest.LogCaptureFixture
) -> None:
    other, url = serve("camera"), f"{serve('signed').url}/32/elsewhere.m3u8"
    playlist = re.sub(f"list[{first}-9].ts", rf"{other.url}/32/\g<0>", (site / "32/list.m3u8").read_text())
    (site / "32/elsewhere.m3u8").write_text(playlist)
    if first:
        assert len(read_sides(url)) == 4 * first
        assert caplog.text.count("SSL_CERT_FILE") == 1
    else:
        with pytest.raises(InputError, match="SSL_CERT_FILE"):
            read_sides(url)
    assert not other.paths


@pytest.mark.parametrize("scheme", ["rtsps", "RTSPS", "rtmps", "rtmpts", "tls"])
def test_other_protocols_over_tls_are_verified_too(serve: Serve, scheme: str) -> None:
    with pytest.raises(InputError, match="SSL_CERT_FILE"):
        read_sides(serve("camera").url.replace("https", scheme) + "/live/1")


def answer_rtsp(server: Server, site: Path, redirection: str = "") -> str:
    """Turn a server into a camera that sends MPEG-TS by RTSP after a login, or redirects; return its address."""
    video = (site / "96/list0.ts").read_bytes()
    description = "v=0\r\nm=video 0 RTP/AVP 33\r\na=control:track\r\n"

    def answer(connection: socket.socket, *_: object) -> None:
        with suppress(OSError), connection.makefile("rb") as lines:
            while request := lines.readline().decode():
                headers = parse_headers(lines)
                server.paths.append(request)
                server.logins += headers.get_all("Authorization", [])
                status, body = "200 OK\r\nSession: 1\r\nTransport: RTP/AVP/TCP;unicast;interleaved=0-1", ""
                if redirection:
                    status = f"302 Moved\r\nLocation: {redirection}"
                elif "Authorization" not in headers:
                    status = '401 No\r\nWWW-Authenticate: Basic realm="camera"'
                elif request.startswith("DESCRIBE"):
                    body = description
                head = f"RTSP/1.0 {status}\r\nCSeq: {headers['CSeq']}\r\nContent-Length: {len(body)}\r\n\r\n"
                connection.sendall((head + body).encode())
                if request.startswith("PLAY"):
                    for number, start in enumerate(range(0, len(video), 1316)):
                        packet = struct.pack(">BBHII", 0x80, 33, number, 0, 1) + video[start : start + 1316]
                        connection.sendall(struct.pack(">cBH", b"$", 0, len(packet)) + packet)
                    return

    server.RequestHandlerClass = answer  # type: ignore[assignment]
    return server.url.replace("http", "rtsp").replace("//", "//anna:s3cret@") + "/live"


@pytest.mark.parametrize(("certificate", "trusted"), [("signed", "authority"), ("camera", "camera")])
def test_a_trusted_camera_is_read_by_rtsps(
    serve: Serve, site: Path, certificate: str, trusted: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(site / f"{trusted}.pem"))
    camera = serve(certificate)
    assert NetworkStream(answer_rtsp(camera, site), 2**20, Event()).size == (96, 96)
    assert camera.logins[0] == f"Basic {b64encode(b'anna:s3cret').decode()}"


def test_the_connection_that_gets_the_password_is_the_one_that_was_verified(
    serve: Serve, site: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def change_certificate(connection: ssl.SSLSocket, *_: object) -> None:
        connection.context = contexts.pop(0) if contexts else other

    monkeypatch.setenv("SSL_CERT_FILE", str(site / "camera.pem"))
    server = serve("camera")
    named, other = serve("camera").socket.context, serve("misnamed").socket.context
    contexts = [other, named]  # the first handshake asks for a valid certificate, the second for the named one
    server.socket.context.sni_callback = change_certificate
    url = answer_rtsp(server, site)
    assert NetworkStream(url, 2**20, Event()).size == (96, 96)
    server.logins.clear()
    with pytest.raises(InputError, match="SSL_CERT_FILE"):
        read_sides(url)
    assert not server.logins


@pytest.mark.parametrize(("first", "second"), [("signed", ""), ("signed", "camera"), ("", "camera")])
def test_rtsp_is_not_redirected_past_the_verification(serve: Serve, site: Path, first: str, second: str) -> None:
    other = serve(second)
    url = answer_rtsp(serve(first), site, redirection=answer_rtsp(other, site))
    with pytest.raises(InputError, match="redirects" if first else "cannot be opened"):
        read_sides(url)
    assert not other.paths


def test_a_dialect_of_http_is_not_redirected_past_the_verification(serve: Serve) -> None:
    portal, other = serve(), serve("camera")
    portal.protocol, portal.redirections = DIALECT, {"/video": (302, f"{other.url}/clip.mp4")}
    with pytest.raises(InputError, match="cannot be opened"):
        read_sides(f"{portal.url}/video")
    assert not other.paths


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_a_camera_with_a_named_certificate_may_have_an_old_version_of_tls(
    serve: Serve, site: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    server = serve("camera")
    assert isinstance(server.socket, ssl.SSLSocket)
    server.socket.context.minimum_version = server.socket.context.maximum_version = ssl.TLSVersion.TLSv1
    server.socket.context.set_ciphers("DEFAULT:@SECLEVEL=0")
    with pytest.raises(InputError, match="no secure handshake"):
        read_sides(f"{server.url}/32/list0.ts")
    monkeypatch.setenv("SSL_CERT_FILE", str(site / "camera.pem"))
    assert read_sides(f"{server.url}/32/list0.ts") == [32] * 4


DIGEST = 'Digest realm="camera", nonce="1", qop="auth"'


@pytest.mark.parametrize(
    "challenges",
    [
        ['Basic realm="camera"'],
        ['Basic charset="UTF-8", realm="c"'],
        ["basic"],
        ["Negotiate", "NTLM", 'Basic realm="a, Digest b"'],
        [DIGEST],
        ['Digest qop="auth-int,auth", Nonce="1", realm=camera'],
        [f'Negotiate, {DIGEST}, Basic realm="camera"'],
        [f"{DIGEST}, algorithm=SHA-512-256", DIGEST],
        [f"{DIGEST}, algorithm=MD5-sess"],
    ],
)
def test_a_password_opens_a_playlist_and_its_segments(serve: Serve, challenges: list[str]) -> None:
    server = serve()
    server.challenges = challenges
    assert read_sides(server.url.replace("//", "//anna:p%40ss@") + "/32/list.m3u8") == [32] * FRAMES
    assert {login.split()[0] for login in server.logins} == {
        "Digest" if "nonce" in str(challenges).lower() else "Basic"
    }
    for credentials in ("anna:wrong@", ""):
        with pytest.raises(InputError, match="the password"):
            read_sides(server.url.replace("//", f"//{credentials}") + "/32/list.m3u8")


def test_a_challenge_that_cannot_be_answered_gets_no_password(serve: Serve) -> None:
    server = serve()
    for challenge in ("Digest", 'Digest,realm="', 'Digest realm="a", nonce="1", qop="auth-int"', '=,"\\ä', "NTLM a=="):
        server.challenges = [challenge]
        with pytest.raises(InputError, match="the password"):
            read_sides(server.url.replace("//", "//anna:p%40ss@") + "/clip.mp4")
    assert not server.logins


@pytest.mark.parametrize("status", [301, 307, 308])
def test_a_redirection_is_followed_without_the_login(serve: Serve, status: int) -> None:
    camera, other = serve(), serve()
    camera.challenges, camera.redirections = ["Basic"], {"/video": (status, f"{other.url}/clip.mp4")}
    url = camera.url.replace("//", "//anna:p%40ss@") + "/video"
    assert read_sides(url) == [128] * FRAMES
    other.challenges = ["Basic"]
    with pytest.raises(InputError, match="the password"):
        read_sides(url)
    assert not other.logins


def test_a_redirection_may_have_a_login_and_a_circle_ends(serve: Serve) -> None:
    portal, camera = serve(), serve()
    url = camera.url.replace("//", "//anna:p%40ss@")
    portal.redirections = {"/video": (302, f"{url}/clip.mp4")}
    camera.challenges, camera.redirections = ["Basic"], {"/circle": (302, "/circle")}
    assert read_sides(f"{portal.url}/video") == [128] * FRAMES
    with pytest.raises(InputError, match="HTTP status 302"):
        read_sides(f"{url}/circle")


@pytest.fixture
def proxy(serve: Serve, monkeypatch: pytest.MonkeyPatch) -> Server:
    """Return the proxy of the environment, the only way to `video.test`. It has the same files as other servers."""

    server = serve()
    resolve_only("127.0.0.1", "localhost", "camera.test")
    for name in ("no_proxy", "NO_PROXY"):
        monkeypatch.delenv(name, raising=False)
    for name in ("http_proxy", "https_proxy", "HTTP_PROXY", "HTTPS_PROXY"):
        monkeypatch.setenv(name, server.url.replace("//", "//me:s3cret@"))
    return server


@pytest.mark.parametrize(
    ("host", "protocol"), [("127.0.0.1", "HTTP/1.0"), ("camera.test", "HTTP/1.0"), ("127.0.0.1", DIALECT)]
)
def test_a_local_camera_is_read_without_the_proxy(serve: Serve, proxy: Server, host: str, protocol: str) -> None:
    camera = serve()
    camera.protocol = protocol
    assert read_sides(f"http://{host}:{camera.server_port}/32/list0.ts") == [32] * 4
    assert not proxy.paths


def test_other_hosts_are_read_through_the_proxy_which_keeps_its_login(serve: Serve, proxy: Server) -> None:
    camera, secure = serve(), serve("signed")
    proxy.redirections, secure.challenges = {"/video": (302, f"{camera.url}/clip.mp4")}, [DIGEST]
    assert read_sides("http://video.test/video") == [128] * FRAMES
    assert camera.paths
    assert not camera.logins
    assert read_sides(f"https://anna:p%40ss@video.test:{secure.server_port}/clip.mp4") == [128] * FRAMES


def test_the_error_names_the_cause(serve: Serve, proxy: Server) -> None:
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        for url, cause in {
            "http://video.test/gone": r"HTTP status 404, through a proxy\); .*NO_PROXY",
            f"{serve().url}/gone": r"HTTP status 404\); check the address$",
            f"http://127.0.0.1:{closed.getsockname()[1]}/": r"check the address and the network$",
        }.items():
            with pytest.raises(InputError, match=cause):
                read_sides(url)


@pytest.mark.parametrize(
    ("addresses", "expected"),
    [(["192.168.1.9", "fe80::9%2"], True), (["172.32.0.9"], False), (["10.0.0.9", "2a00::9"], False)],
)
def test_a_name_is_local_if_all_its_addresses_are(addresses: list[str], expected: bool) -> None:
    resolve_every_name_to(addresses)
    assert is_local("camera.test") == expected


@pytest.mark.parametrize("name", ["clip.mp4", "clip.ts", "96/list.m3u8"])
def test_a_download_goes_on_after_each_drop(serve: Serve, name: str, caplog: pytest.LogCaptureFixture) -> None:
    server = serve()
    expected = [frame.image for frame in NetworkStream(f"{server.url}/{name}", 2**20, Event())]
    server.limit = lambda path, start: 20_000
    assert len(expected) == FRAMES
    assert np.array_equal([frame.image for frame in NetworkStream(f"{server.url}/{name}", 2**20, Event())], expected)
    assert not caplog.text


@pytest.mark.parametrize("name", ["fast.mp4", "clip.mp4", "clip.mkv", "clip.ts"])
@pytest.mark.parametrize("has_ranges", [True, False])
def test_a_download_that_breaks_off_is_an_error(serve: Serve, site: Path, name: str, has_ranges: bool) -> None:
    server, end = serve(), (site / name).stat().st_size * 6 // 10
    server.has_ranges, server.limit = has_ranges, lambda path, start: max(end - start, 0)
    with pytest.raises(InputError, match="the download broke off"):
        read_sides(f"{server.url}/{name}")


@pytest.mark.parametrize("framing", ["length", "chunks", "none"])
def test_an_index_at_the_end_needs_no_ranges_unless_the_file_is_large(serve: Serve, framing: str) -> None:
    server = serve()
    server.has_ranges, server.framing = False, framing
    assert read_sides(f"{server.url}/clip.mp4") == [128] * FRAMES
    set_limits(web_file_bytes=50_000)
    assert read_sides(f"{server.url}/fast.mp4") == [128] * FRAMES
    with pytest.raises(InputError, match="the server sends no ranges of it; save the file first"):
        read_sides(f"{server.url}/clip.mp4")


@pytest.mark.heavy
@pytest.mark.usefixtures("color_network")
def test_a_download_in_chunks_that_breaks_off_writes_nothing(
    serve: Serve, tmp_path: Path, capfd: pytest.CaptureFixture[str]
) -> None:
    server = serve()
    server.has_ranges, server.framing, server.limit = False, "chunks", lambda path, start: 100_000
    assert main(["live", f"{server.url}/fast.mp4", "-o", str(tmp_path / "out.mp4"), "--size", "64", "-q"]) == 2
    (line,) = capfd.readouterr().err.splitlines()
    assert "the download broke off" in line
    assert not list(tmp_path.iterdir())


def test_the_rest_of_a_file_that_has_changed_is_not_used(serve: Serve) -> None:
    server = serve()
    server.limit, server.on_request = lambda *_: 20_000, lambda _: setattr(server, "version", len(server.paths))
    with pytest.raises(InputError, match="the download broke off"):
        read_sides(f"{server.url}/fast.mp4")


@pytest.mark.parametrize(("name", "framing"), [("fast.mp4", "none"), ("96/list.m3u8", "length")])
@pytest.mark.parametrize("limit", [None, 30_000])
def test_other_missing_frames_give_a_warning(
    serve: Serve, name: str, framing: str, limit: int | None, caplog: pytest.LogCaptureFixture
) -> None:
    server = serve()
    server.has_ranges, server.framing, server.limit = False, framing, lambda path, start: limit
    assert (len(read_sides(f"{server.url}/{name}")) < FRAMES) == bool(limit)
    assert ["missing" in message for message in caplog.messages] == [True] * bool(limit)


def test_a_camera_that_states_an_endless_length_is_opened_again(serve: Serve, caplog: pytest.LogCaptureFixture) -> None:
    server = serve()
    server.has_ranges, server.framing = False, "endless"
    assert len(list(islice(NetworkStream(f"{server.url}/clip.ts", 2**20, Event()), FRAMES + 1))) > FRAMES
    assert "reconnecting" in caplog.text


def test_a_server_with_a_dialect_of_http_is_read(serve: Serve) -> None:
    server = serve()
    server.protocol = DIALECT
    assert read_sides(f"{server.url}/32/list0.ts") == [32] * 4


@pytest.mark.parametrize(("max_pixels", "side"), [(2**20, 96), (64 * 64, 64)])
def test_only_the_largest_allowed_rendition_is_downloaded(serve: Serve, max_pixels: int, side: int) -> None:
    server = serve()
    server.compresses = True
    assert read_sides(f"{server.url}/moved/master.m3u8", max_pixels) == [side] * FRAMES
    assert server.paths[2:] == [f"/{side}/list{end}" for end in (".m3u8", "0.ts", "1.ts", "2.ts")]


def test_without_sizes_the_bit_rate_decides_among_videos_that_exist(serve: Serve, site: Path) -> None:
    renditions = {
        "5": "32",
        '9,CODECS="mp4a.40.2"': "96",
        "8": "missing",
        '7,CODECS="mp4a.40.2,avc1.42c00a"': "moved/64",
    }
    lines = [f"#EXT-X-STREAM-INF:BANDWIDTH={rate}\n{name}/list.m3u8\n" for rate, name in renditions.items()]
    (site / "rates ä").write_text("".join(["#EXTM3U\n", *lines]))
    assert read_sides(f"{serve().url}/rates ä") == [64] * FRAMES


@pytest.mark.parametrize(
    "options",
    [
        {"hls_flags": "single_file"},
        {"hls_segment_type": "fmp4"},
        {"hls_segment_type": "fmp4", "hls_flags": "single_file"},
        {"hls_key_info_file": "key.txt"},
    ],
)
def test_segments_may_be_ranges_fragments_or_encrypted(
    serve: Serve, site: Path, options: dict[str, str], monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.chdir(site)
    (site / "key.bin").write_bytes(bytes(range(16)))
    (site / "key.txt").write_text("/key.bin\nkey.bin\n")
    write_video(Path("other/list.m3u8"), 32, hls_time="1", **options)
    assert read_sides(f"{serve('signed').url}/other/list.m3u8") == [32] * FRAMES
    assert not caplog.text


def test_a_missing_segment_is_skipped_and_no_local_file_is_read(
    serve: Serve, site: Path, caplog: pytest.LogCaptureFixture
) -> None:
    playlist = (site / "32/list.m3u8").read_text().replace("list1.ts", "gone.ts")
    (site / "32/gaps.m3u8").write_text(playlist.replace("list2.ts", (site / "32/list2.ts").as_uri()))
    assert read_sides(f"{serve().url}/32/gaps.m3u8") == [32] * 4
    assert "a part is missing (HTTP status 404)" in caplog.text


@pytest.mark.heavy
def test_a_broadcast_goes_on_with_the_segments_that_are_added(serve: Serve, site: Path) -> None:
    playlist = (site / "32/list.m3u8").read_text()
    (site / "32/live.m3u8").write_text(playlist[: playlist.rindex("#EXTINF")])
    server = serve("signed")
    server.on_request = lambda path: path.endswith("1.ts") and (site / "32/live.m3u8").write_text(playlist)
    stream = NetworkStream(f"{server.url}/32/live.m3u8", 2**20, Event())
    times = [frame.time for frame in islice(stream, FRAMES)]
    assert times == pytest.approx(np.arange(FRAMES) / 4)
    assert stream.timing is Timing.BROADCAST
