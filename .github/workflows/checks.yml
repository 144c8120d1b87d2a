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
    runs-on: ubuntu-24.04 # a new `ubuntu-latest` must not block deployment
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      # No `restore-keys`: Cargo never deletes outdated files, so the cache would keep growing.
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cargo/registry
            target
          key: checks-${{ runner.os }}-${{ hashFiles('Cargo.lock', 'rust-toolchain.toml') }}
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: .ci/run
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: pictures
          path: target/e2e
          if-no-files-found: ignore
