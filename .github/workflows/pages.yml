name: pages

# Links are relative. Only the sitemap, canonical links and preview tags need the public URL.
on:
  push:
    branches: [main, master]
  workflow_dispatch:
    inputs:
      skip-checks:
        description: Deploy without running the tests
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  checks:
    if: ${{ !inputs.skip-checks }}
    uses: ./.github/workflows/checks.yml

  # `configure-pages` fails until Pages is enabled, which the workflow's token cannot do. Building
  # after the checks gives the owner of a new repository time to enable it.
  build:
    needs: checks
    if: ${{ !cancelled() && (needs.checks.result == 'success' || inputs.skip-checks) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
        with:
          cache: pages
      - id: pages
        uses: actions/configure-pages@v6
      - run: cargo xtask build
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
          NEW_ISSUE_URL: ${{ github.server_url }}/${{ github.repository }}/issues/new
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: build
    # Without a status function, skipping `checks` would also skip this job.
    if: ${{ !cancelled() && needs.build.result == 'success' }}
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
