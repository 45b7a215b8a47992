---
name: CI

"on":
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0  # some tests read what the released commits have stored
      - name: Run the tests
        run: sudo .ci/run

  dist:
    if: startsWith(github.ref, 'refs/tags/')
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - name: Check that the tag names the version
        run: |
          grep --quiet --line-regexp --fixed-strings "version: ${GITHUB_REF_NAME#v}" galaxy.yml
      - name: Build the release
        run: sudo make dist
      - uses: actions/upload-artifact@v4
        with:
          name: dist
          path: dist/
