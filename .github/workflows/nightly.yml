name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

env:
  CARGO_INCREMENTAL: "0" # saves disk space

jobs:
  # Every other job must depend on this one. A run takes hours of runner time, which a private
  # repository pays for and a fork rarely needs, so their owners must opt in to the schedule.
  enabled:
    if: >-
      github.event_name != 'schedule' || vars.NIGHTLY == 'true' ||
      !(github.event.repository.private || github.event.repository.fork)
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - run: echo "The nightly jobs are enabled."

  protocols:
    needs: enabled
    runs-on: ubuntu-latest
    timeout-minutes: 30
    outputs:
      ids: ${{ steps.list.outputs.ids }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - id: list
        shell: bash
        run: >-
          cargo run --locked -p quorate-cli -- list --json |
          jq --raw-output '"ids=\([.protocols[].id])"' >> "$GITHUB_OUTPUT"

  sweep:
    needs: protocols
    runs-on: ubuntu-latest
    timeout-minutes: 90
    env:
      CARGO_PROFILE_RELEASE_DEBUG_ASSERTIONS: "true"
    strategy:
      fail-fast: false
      max-parallel: 4 # a free plan runs 20 jobs at once, and a deployment should not have to wait
      matrix:
        protocol: ${{ fromJSON(needs.protocols.outputs.ids) }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      # On a violation, exits with status 1 and prints the seed and a link to reproduce it.
      - run: >-
          cargo run --locked --release -p quorate-cli --
          sweep ${{ matrix.protocol }} --seeds 0..10000 --faults heavy
      # Each seed also selects a cluster size and a combination of settings.
      - run: >-
          cargo run --locked --release -p quorate-cli --
          sweep ${{ matrix.protocol }} --vary --seeds 0..10000 --faults heavy

  fuzz-targets:
    needs: enabled
    runs-on: ubuntu-latest
    timeout-minutes: 10
    outputs:
      targets: ${{ steps.list.outputs.targets }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - id: list
        run: |
          targets=$(cargo xtask fuzz --list)
          echo "targets=$targets" >> "$GITHUB_OUTPUT"

  # Fuzzes each parser for ten minutes. If an input fails, add it to the target's corpus, which
  # every test run replays.
  fuzz:
    needs: fuzz-targets
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      max-parallel: 4
      matrix:
        target: ${{ fromJSON(needs.fuzz-targets.outputs.targets) }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask fuzz 600 ${{ matrix.target }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: fuzz-${{ strategy.job-index }}
          path: target/fuzz/findings
          if-no-files-found: ignore

  # Runs each protocol in a browser for one hour at 10x speed.
  soak:
    needs: enabled
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask soak

  full-checks:
    needs: enabled
    uses: ./.github/workflows/full-checks.yml

  advisories:
    needs: enabled
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo install --locked cargo-deny@0.19.0
      - run: cargo deny check advisories

  # Reproduces published measurements with the original trial counts.
  experiments:
    needs: enabled
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo run --locked --release -p quorate-cli -- experiment raft-election

  # Publishes the table of injectable bugs on the run's summary page.
  zoo:
    needs: enabled
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      # Status 3 means that a bug was reproduced only by its script, not by any seed.
      - run: >-
          cargo run --locked --release -p quorate-cli --
          zoo --format markdown >> "$GITHUB_STEP_SUMMARY" || [ $? -eq 3 ]

  benches:
    needs: enabled
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask bench
