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
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      # The tests install Helm with it, and MySQL and Temporal where no Docker engine runs.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: .ci/run
        env:
          # The runner has Chrome, and Ubuntu lacks the Debian package that .ci/prepare would install.
          CHROMIUM: /usr/bin/google-chrome
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports
