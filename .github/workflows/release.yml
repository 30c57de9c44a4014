name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

jobs:
  check:
    uses: ./.github/workflows/check.yml
    with:
      command: .ci/run

  advisories:
    uses: ./.github/workflows/advisories.yml

  licence:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      exists: ${{ steps.find.outputs.exists }}
    steps:
      - uses: actions/checkout@v7
      - name: Look for Paddock's own licence
        id: find
        run: |
          if [ -n "$(find . -maxdepth 1 -type f -size +0 -regextype posix-extended -regex '\./LICEN[CS]E(\.md|\.txt)?')" ]; then
            echo exists=true >>"$GITHUB_OUTPUT"
          else
            echo "::notice::The repository has no file LICENSE, so this run builds the release and publishes nothing."
          fi

  build:
    needs: licence
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          # The action cannot select a version with four numbers, so the next step checks what it has installed.
          java-version: 25
          check-latest: true
      - run: .ci/require-bundled-java
      - uses: azure/setup-helm@v5
      - name: Build the release
        run: dist/release
      - name: Start the archive on this CPU
        working-directory: ${{ runner.temp }}
        run: |
          tar -xf "$GITHUB_WORKSPACE"/target/release/paddock-*.tar.xz
          cd "paddock-${GITHUB_REF_NAME#v}"
          bin/start-server.sh --daemon
          bin/shell.sh create /greeting hello
          bin/stop-server.sh
      # Everybody who can read the repository can download an artifact.
      - uses: actions/upload-artifact@v7
        if: needs.licence.outputs.exists == 'true'
        with:
          name: ${{ matrix.runner }}
          path: target/release
          compression-level: 0
          retention-days: 1

  publish:
    needs: [check, advisories, licence, build]
    if: needs.licence.outputs.exists == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: ubuntu-*
      # The files for all platforms come from x86-64.
      - name: Publish the files of both platforms
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          for directory in ubuntu-*; do (cd "$directory" && sha256sum --check SHA256SUMS); done
          cd ubuntu-24.04
          mv ../ubuntu-24.04-arm/{*-linux-aarch64.*,*_arm64.deb} .
          rm SHA256SUMS
          sha256sum -- * >../SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --title "Paddock ${GITHUB_REF_NAME#v}" \
            --notes "See CHANGELOG.md." ./* ../SHA256SUMS
