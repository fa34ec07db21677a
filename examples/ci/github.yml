# Tries the jobs that a pull request changes, and all jobs after a push to main. Copy this file to .github/workflows/nonet.yml,
# and replace OWNER/nonet@vX.Y.Z with Nonet's repository and a release. Nonet's docs/ci.md explains the rest.
name: nonet

# A pull request can run any command here. So give this workflow no secrets, and never use pull_request_target.
on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read
  # For the upload of SARIF. Only a private repository needs the second.
  security-events: write
  actions: read

jobs:
  try:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2]
    steps:
      - uses: actions/checkout@v7
        with:
          # The second commit is the pull request's base, so Nonet needs no token to fetch it.
          fetch-depth: 2
          persist-credentials: false
      - id: nonet
        uses: OWNER/nonet@vX.Y.Z
        with:
          shard: ${{ matrix.shard }}/${{ strategy.job-total }}
      # Delete this step if your repository does not have code scanning.
      - if: ${{ !cancelled() && steps.nonet.outputs.sarif }}
        uses: github/codeql-action/upload-sarif@v4
        with:
          sarif_file: ${{ steps.nonet.outputs.sarif }}
          category: nonet-${{ matrix.shard }}
      - if: ${{ !cancelled() && steps.nonet.outputs.runs }}
        uses: actions/upload-artifact@v7
        with:
          name: nonet-runs-${{ matrix.shard }}
          path: ${{ steps.nonet.outputs.runs }}
          retention-days: 14
