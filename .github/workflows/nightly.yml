# Runs every part of .ci/run --all with a new seed. Each has a job of its own, because a job may take only six hours.
name: nightly

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: nightly

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      parts: ${{ steps.list.outputs.parts }}
      seed: ${{ steps.list.outputs.seed }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - id: list
        shell: bash
        run: |
          parts=$(.ci/run --all --list | sed -n 's/^  //p' | jq -c -R -n '[inputs]')
          printf 'parts=%s\nseed=%s\n' "$parts" "$((GITHUB_RUN_ID % 1000000))" >>"$GITHUB_OUTPUT"

  part:
    needs: list
    strategy:
      fail-fast: false
      max-parallel: 10
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    uses: ./.github/workflows/checks.yml
    with:
      # Debian has no Bash 3.2. The workflow ci runs the launcher with that of macOS.
      arguments: >-
        --seed ${{ needs.list.outputs.seed }} ${{ matrix.part }}
        ${{ matrix.part == 'other-systems:bash3' && '--allow-skip other-systems:bash3' || '' }}
      packages: ${{ matrix.part == 'tables:spark' && 'openjdk-17-jdk-headless' || '' }}
      logs: logs-${{ strategy.job-index }}
