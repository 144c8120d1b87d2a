name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  protocols:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    outputs:
      ids: ${{ steps.list.outputs.ids }}
    steps:
      - uses: actions/checkout@v6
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
      matrix:
        protocol: ${{ fromJSON(needs.protocols.outputs.ids) }}
    steps:
      - uses: actions/checkout@v6
      # On a violation, exits with status 1 and prints the seed and a link to reproduce it.
      - run: >-
          cargo run --locked --release -p quorate-cli --
          sweep ${{ matrix.protocol }} --seeds 0..10000 --faults heavy
      # Each seed also selects a cluster size and a combination of settings.
      - run: >-
          cargo run --locked --release -p quorate-cli --
          sweep ${{ matrix.protocol }} --vary --seeds 0..10000 --faults heavy

  fuzz-targets:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    outputs:
      targets: ${{ steps.list.outputs.targets }}
    steps:
      - uses: actions/checkout@v6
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
      matrix:
        target: ${{ fromJSON(needs.fuzz-targets.outputs.targets) }}
    steps:
      - uses: actions/checkout@v6
      - run: cargo xtask fuzz 600 ${{ matrix.target }}
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: fuzz-${{ strategy.job-index }}
          path: target/fuzz/findings
          if-no-files-found: ignore

  # Property-based tests with fresh seeds (regular CI uses a fixed seed).
  properties:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    env:
      CARGO_PROFILE_RELEASE_DEBUG_ASSERTIONS: "true"
    steps:
      - uses: actions/checkout@v6
      - run: |
          for _ in $(seq 50); do
            export PROPTEST_RNG_SEED=$RANDOM$RANDOM
            echo "PROPTEST_RNG_SEED=$PROPTEST_RNG_SEED"
            cargo test --locked --release --quiet \
              -p quorate-history-checker -p quorate-core -p quorate-scenario -p quorate-simulator
            cargo test --locked --release --quiet -p quorate-catalog conformance::
          done

  # Runs each protocol in a browser for one hour at 10x speed.
  soak:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v6
      - run: cargo xtask soak

  ignored-tests:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v6
      - run: cargo xtask test --ignored

  advisories:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
      - run: cargo install --locked cargo-deny@0.19.0
      - run: cargo deny check advisories

  # Reproduces published measurements with the original trial counts.
  experiments:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - run: cargo run --locked --release -p quorate-cli -- experiment raft-election

  # Checks published state counts, including large models, natively and on wasm.
  models:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - run: cargo xtask models

  # Regenerates the bug table and commits any changes.
  zoo:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
      # Status 3 means that a bug was reproduced only by its script, not by any seed.
      - run: |
          cargo run --locked --release -p quorate-cli -- \
            zoo --format markdown > zoo.md || [ $? -eq 3 ]
          mv zoo.md crates/teaching/catalog/ZOO.md
      - run: |
          git diff --exit-code crates/teaching/catalog/ZOO.md && exit
          git config user.name nightly
          git config user.email nightly@users.noreply.github.com
          git commit --message "Update the bug zoo" crates/teaching/catalog/ZOO.md
          git push

  benches:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - run: cargo xtask bench
