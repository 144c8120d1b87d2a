name: full-checks

# The `nightly` workflow calls this one, and so does `release`. Unlike `checks`, these jobs try new
# seeds on each run, so they can find a fault in a commit that has passed before.
on:
  workflow_call:

permissions:
  contents: read

env:
  CARGO_INCREMENTAL: "0" # saves disk space

jobs:
  full:
    runs-on: ubuntu-24.04 # includes Firefox
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        part: [lint, native, wasm, browser, models]
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask test --full ${{ matrix.part }}

  search:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    env:
      QUORATE_FULL: "1"
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask search
