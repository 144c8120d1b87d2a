name: release-checks

# A release waits for these jobs, but the site does not.
on:
  workflow_call:
  pull_request:
  push:
    branches: [main, master]

permissions:
  contents: read

concurrency:
  group: release-checks-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # The `checks` workflow runs the same tests on Linux.
  platforms:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask test --platform
        shell: bash # the manual's examples need `sh` on the PATH

  # Advisories are checked nightly, because they can appear without a commit.
  dependencies:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo install --locked cargo-deny@0.19.0
      - run: cargo deny check licenses sources

  # The recorder is the only Python code. The tests read its records and do not run it.
  recorder:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    defaults:
      run:
        working-directory: tests/real_systems/recorder
    steps:
      - uses: actions/checkout@v7
      - run: pipx run ruff==0.17.8 check
      - run: pipx run ruff==0.17.8 format --check
      - run: pipx run mypy==2.5.0 .
