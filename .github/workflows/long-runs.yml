# The long runs of docs/how-to/test.md, each part on a machine of its own, and a vulnerability scan of the images.
# This file has never run on GitHub (CONTRIBUTING.md).
name: Long runs

on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long-run:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        part: [providers, desk, files, batches, crashes, ledger, shop, model, instances, cluster, recovery, soak, recordings]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-python@v7
        with:
          python-version-file: examples/python/.python-version
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      # The tests install Helm with it, and MySQL and Temporal where no Docker engine runs.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - if: matrix.part == 'providers'
        run: .ci/install-stripe-mock .cache/stripe-mock && echo "$PWD/.cache/stripe-mock/bin" >>"$GITHUB_PATH"
      - if: matrix.part == 'recordings'
        run: .ci/fetch-recordings "$RUNNER_TEMP/recordings"
      - run: . .ci/prepare && ./refunds test -B -Plong -T1 -Dgroups=${{ matrix.part }} -Drecordings="$RUNNER_TEMP/recordings"
        env:
          # The runner has Chrome, and Ubuntu lacks the Debian package that .ci/prepare would install.
          CHROMIUM: /usr/bin/google-chrome
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.part }}
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports

  # Grype checks the jar's libraries, the JRE and the base image's packages.
  vulnerability-scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        jar: [src/target/refunds-exec.jar, ledger/target/ledger-exec.jar]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build -f deploy/Dockerfile --build-arg JAR=${{ matrix.jar }} -t refund-fence:scan .
      - uses: anchore/scan-action@v7
        with:
          image: refund-fence:scan
          severity-cutoff: high
          only-fixed: true
          output-format: table
