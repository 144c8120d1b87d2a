name: Set up
description: >-
  Installs what a runner lacks and `cargo xtask` cannot install. Every job that runs Cargo uses this
  action after its checkout, so that no job misses a prerequisite.

inputs:
  cache:
    description: The name of a cache for Cargo's downloads and builds. Without it, nothing is cached
    default: ""

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    # No `restore-keys`: Cargo never deletes outdated files, so the cache would keep growing.
    - if: inputs.cache != ''
      uses: actions/cache@v6
      with:
        path: |
          ~/.cargo/registry
          target
        key: ${{ inputs.cache }}-${{ runner.os }}-${{ hashFiles('Cargo.lock', 'rust-toolchain.toml') }}
