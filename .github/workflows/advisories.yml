name: Advisories for bundled libraries

on:
  push:
    branches: [main]
  pull_request:
    paths: ["**/pom.xml", "dist/notices/**", "dist/src/self-contained/**", ".github/workflows/advisories.yml"]
  schedule:
    - cron: "43 3 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  advisories:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Build the packages with their list of libraries
        run: ./mvnw -B -Dunchecked -Dmaven.test.skip=false -DskipTests -pl dist -am package
      # Ratis and Protocol Buffers are nested in our jar. Advisories for a WebJar name its npm package.
      - name: List the libraries as advisories name them
        run: |
          jq '.components |= [.. | objects | select(.purl and .version) | {type, name, version, purl}
                | select(.purl | startswith("pkg:maven/"))
                | .purl |= sub("maven/org.webjars.npm/"; "npm/")]' \
            dist/target/notices/bom.cdx.json >bundled.cdx.json
      - uses: google/osv-scanner-action/osv-scanner-action@v2.5.0
        with:
          scan-args: --lockfile=bundled.cdx.json

  # OSV does not list Java. Its updates come four times a year, and contain its security fixes.
  java:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          check-latest: true
      - name: Compare the bundled Java with the newest update
        run: .ci/require-bundled-java
