name: Check

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      command:
        description: The check to run, with its options
        type: string
        required: true

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}-${{ inputs.command }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ contains(inputs.command, '--release') && 300 || 90 }}
    # The tests use Debian's packages. The fault tests create network namespaces and loop devices.
    container:
      image: debian:12
      options: --init --privileged
    env:
      LANG: C.UTF-8
    steps:
      - name: Install Git
        run: |
          apt-get -q update
          apt-get -q -y --no-install-recommends install ca-certificates curl git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          # The upgrade tests build earlier releases.
          fetch-depth: 0
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      # The tests of the Helm chart get Kubernetes from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/cache@v4
        with:
          path: |
            /root/.m2/repository
            ~/.cache/paddock
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - name: Run the check
        shell: bash
        env:
          COMMAND: ${{ inputs.command || '.ci/run' }}
        run: |
          read -r -a words <<<"$COMMAND"
          "${words[@]}"
      - name: Keep the test reports and the logs of the servers
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: failure
          path: |
            **/target/surefire-reports
            target/judge/reports
            /tmp/paddock-ensemble*/**/*.log
