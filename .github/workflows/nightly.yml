name: Nightly with new seeds

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    uses: ./.github/workflows/check.yml
    with:
      command: .ci/run --new-seeds
  release:
    uses: ./.github/workflows/check.yml
    with:
      command: bin/check --release --new-seeds
