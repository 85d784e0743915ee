"""What streams and downloads share: the verification of certificates, and the rule for redirections."""

import ssl

import certifi
import httpx2
import truststore


class InsecureConnectionError(Exception):
    """A connection is refused because others could read or change it; the text says what the user can do."""


def create_tls_context() -> ssl.SSLContext:
    """Return a context that trusts the authorities of the system, of Mozilla and of `SSL_CERT_FILE`.

    That of HTTPX trusts nothing but `SSL_CERT_FILE` if it is set, and then refuses the authorities
    of many company proxies for their form.
    """
    context = truststore.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # a trusted authority need not be a root
    context.load_default_certs()
    context.load_verify_locations(certifi.where())  # a container may have no root certificates
    return context


def refuse_downgrade(source: httpx2.URL, target: httpx2.URL) -> None:
    """Raise InsecureConnectionError if a redirection or a playlist leads from HTTPS to HTTP."""
    if source.scheme == "https" and target.scheme == "http":
        raise InsecureConnectionError(
            f"{source.host}: leads from https to http://{target.host}, which is not encrypted; "
            "have the server corrected, or give an address with http:// if you accept that"
        )


def find_cause[Error: BaseException](error: BaseException | None, kind: type[Error]) -> Error | None:
    """Return the first error of a kind among an error and those that have led to it, which HTTPX wraps in its own."""
    while error is not None and not isinstance(error, kind):
        error = error.__cause__ or error.__context__
    return error
