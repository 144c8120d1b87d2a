name: release

# Push a tag such as v1.0.0 to publish the site, the single-file page and the CLI.
# A manual run is a rehearsal: it builds and checks everything, but publishes nothing.
# Add no schedule: after 60 days without activity, GitHub would disable the tag trigger with it.
on:
  workflow_dispatch:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  checks:
    uses: ./.github/workflows/checks.yml

  full-checks:
    uses: ./.github/workflows/full-checks.yml

  release-checks:
    uses: ./.github/workflows/release-checks.yml

  site:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - if: github.ref_type == 'tag'
        run: cargo xtask check-version "$GITHUB_REF_NAME"
      - run: cargo xtask dist
      - uses: actions/upload-artifact@v7
        with:
          name: release-site
          path: target/dist/*
          if-no-files-found: error

  cli:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      # Each runner must be able to run the binary that it builds.
      matrix:
        include:
          # Use musl so that the binary runs on any Linux distribution.
          - { os: ubuntu-latest, target: x86_64-unknown-linux-musl }
          - { os: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl }
          - { os: macos-latest, target: aarch64-apple-darwin }
          - { os: macos-15-intel, target: x86_64-apple-darwin }
          - { os: windows-latest, target: x86_64-pc-windows-msvc }
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask package ${{ matrix.target }}
      - uses: actions/upload-artifact@v7
        with:
          name: release-${{ matrix.target }}
          path: target/package/*
          if-no-files-found: error

  publish:
    needs: [checks, full-checks, release-checks, site, cli]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: release-*
          merge-multiple: true
      - run: sha256sum quorate* > SHA256SUMS
      # The release already exists if the tag was created in GitHub's web interface.
      - if: github.event_name == 'push'
        run: |
          gh release view "$GITHUB_REF_NAME" ||
            gh release create "$GITHUB_REF_NAME" --verify-tag --notes "CHANGELOG.md lists the changes."
          gh release upload "$GITHUB_REF_NAME" --clobber quorate* SHA256SUMS
