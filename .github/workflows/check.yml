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
      - uses: actions/checkout@v7
        with:
          # The upgrade tests build earlier releases.
          fetch-depth: 0
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # The tests of the Helm chart get Kubernetes from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/cache@v6
        with:
          path: |
            /root/.m2/repository
            ~/.cache/paddock
          # It has all versions. The runner evaluates this again after the job, and a pattern would then meet directories
          # that only root can read.
          key: maven-${{ hashFiles('pom.xml') }}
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
        uses: actions/upload-artifact@v7
        with:
          # The nightly run calls this workflow twice, and names must differ within a run.
          name: failure-${{ contains(inputs.command, '--release') && 'release' || 'check' }}
          path: |
            **/target/surefire-reports
            target/judge/reports
            /tmp/paddock-ensemble*/**/*.log
