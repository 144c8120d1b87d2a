name: checks

# The `pages` workflow calls this one for each push to `main`, and `release` for each tag.
on:
  workflow_call:
  pull_request:

permissions:
  contents: read

concurrency:
  group: checks-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

env:
  CARGO_INCREMENTAL: "0" # a runner has 14 GB of disk, and all caches share 10 GB

jobs:
  checks:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04 # a new `ubuntu-latest` must not block deployment
    timeout-minutes: 90
    strategy:
      fail-fast: false
      # Together, these jobs run all of `.ci/run`.
      matrix:
        include:
          - { name: native, parts: lint native }
          - { name: browser, parts: wasm browser }
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
        with:
          cache: checks-${{ matrix.name }}
      - run: .ci/run ${{ matrix.parts }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: pictures-${{ matrix.name }}
          path: target/e2e
          if-no-files-found: ignore
