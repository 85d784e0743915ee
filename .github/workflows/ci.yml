name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  linux:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # .ci/run clones the checkout
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: | # the last one becomes python3
            3.15
            3.14
      - uses: actions/setup-node@v6 # for the checks of the page
        with:
          node-version: 26
      - run: .ci/run

  portable:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - name: The README's first command
        if: runner.os == 'macOS'
        run: |
          eval "$(grep -m 1 '^python3 -m venv \.venv ' README.md)"
          .venv/bin/python .ci/check_masks.py clip_masks
      - name: The README's first command, for PowerShell
        if: runner.os == 'Windows'
        shell: pwsh
        env:
          PY_PYTHON: "3.14"
        run: |
          Invoke-Expression (Select-String -Path README.md -Pattern '^py -m venv \.venv;' -Raw)
          if ($LASTEXITCODE) { exit $LASTEXITCODE }
          .venv\Scripts\python .ci\check_masks.py clip_masks
      - run: python -m pip install -q -c constraints.txt -e ".[test]"
      - run: python -m pytest -n 2 -m "slow or not slow" "@.ci/portable_tests.txt"
