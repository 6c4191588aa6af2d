# The check itself is .ci/run, so that any machine can run it. This file has never run on GitHub (CONTRIBUTING.md).
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # .ci/check-names builds the last release from its commit.
          fetch-depth: 0
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-python@v7
        with:
          python-version-file: examples/python/.python-version
      # The tests install Helm with it, and MySQL and Temporal where no Docker engine runs.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run
        env:
          # The runner has Chrome, and Ubuntu lacks the Debian package that .ci/prepare would install.
          CHROMIUM: /usr/bin/google-chrome
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports

  # The README's commands on the other machines that people have.
  laptop:
    strategy:
      fail-fast: false
      matrix:
        include:
          - runner: macos-15
            servers: download,embedded
          # The embedded database has no build for Linux on ARM.
          - runner: ubuntu-24.04-arm
            servers: download,docker
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    env:
      TEST_SERVERS: ${{ matrix.servers }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - if: runner.os == 'macOS'
        run: brew install pcre2 openssl@3
      - run: ./refunds demo
      - run: ./refunds test -B
      - name: The launcher finds a JDK by itself, and the stack has Temporal's UI
        run: |
          env -u JAVA_HOME PATH="/usr/bin:$PATH" ./refunds up
          curl --fail --silent --show-error --output /dev/null http://127.0.0.1:8233
          ./refunds down

  # The only check that builds the Dockerfile and runs it beside the official images.
  compose:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: deploy/make-secrets && docker compose up --wait
      - run: |
          . deploy/caller.env
          deploy/test-payment order-1 3000
          until curl -sS -H "Authorization: Bearer $REFUND_FENCE_BEARER_KEY" "$REFUND_FENCE_URL/v1/refunds/refund-order-1" |
            grep '"state":"succeeded"'; do sleep 1; done
        timeout-minutes: 2
      - if: failure()
        run: docker compose logs
