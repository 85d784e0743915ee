# The server and batches, on a processor: docs/server.md says how to build and run it.
# Ray has no wheel for Python 3.15.
FROM python:3.14-slim

# For titles in other scripts than Latin, Greek and Cyrillic, and for emoji.
RUN apt-get update && apt-get install -y --no-install-recommends fonts-noto-core fonts-noto-cjk fonts-noto-color-emoji \
    && rm -rf /var/lib/apt/lists/*

WORKDIR /isomer
COPY pyproject.toml README.md LICENSE ./
COPY LICENSES LICENSES
COPY configs configs
COPY src src
ENV PIP_NO_CACHE_DIR=1
RUN python3 -m venv .venv && .venv/bin/pip install ".[serve,cluster]"

# A named volume takes the owner of the folder that it is mounted on.
RUN useradd --create-home --uid 1000 isomer && mkdir -m 700 /jobs /home/isomer/.cache && chown isomer /jobs /home/isomer/.cache
USER isomer
VOLUME /jobs
EXPOSE 8000
HEALTHCHECK --start-period=30s CMD ["python3", "-c", "import urllib.request as r; r.urlopen('http://127.0.0.1:8000/health', timeout=5)"]
ENTRYPOINT ["/isomer/.venv/bin/isomer"]
# On this address the server always has a token: that of ISOMER_TOKEN, or a new one, which it prints.
CMD ["serve", "--host", "0.0.0.0", "--data", "/jobs"]
