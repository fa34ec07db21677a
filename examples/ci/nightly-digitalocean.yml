# Validates on DigitalOcean each night. Copy this file to .github/workflows/, replace OWNER/nonet, vX.Y.Z and web.nomad, and add the
# secret DIGITALOCEAN_TOKEN to your repository. Nonet's docs/droplets.md explains the rest.
name: nonet on DigitalOcean

# Never add pull_request: it could run any command with the token.
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

# Two runs at once may exceed the account's limit of droplets.
concurrency: nonet-digitalocean

jobs:
  validate:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install Nonet
        env:
          REPOSITORY: https://github.com/OWNER/nonet
          VERSION: vX.Y.Z
        run: |
          curl -fsSL -o "$RUNNER_TEMP/install-nonet" "$REPOSITORY/releases/download/$VERSION/install-nonet"
          nonet=$(bash "$RUNNER_TEMP/install-nonet" "$REPOSITORY" "$VERSION")
          dirname "$nonet" >>"$GITHUB_PATH"
      # With exec, Nonet itself gets the signal when a run is cancelled.
      - name: Run the scenarios
        timeout-minutes: 50
        env:
          DIGITALOCEAN_TOKEN: ${{ secrets.DIGITALOCEAN_TOKEN }}
        run: >
          exec nonet scenario run leader-election partition node-drain rolling-update batch
          --on digitalocean --region sgp1 --max-cost 0.15 --ttl 1h --yes
      - name: Try the job
        timeout-minutes: 50
        env:
          DIGITALOCEAN_TOKEN: ${{ secrets.DIGITALOCEAN_TOKEN }}
        run: exec nonet try web.nomad --on digitalocean --region sgp1 --max-cost 0.15 --ttl 1h --yes
      - name: Remove what a killed step or an earlier night has left
        if: always()
        env:
          DIGITALOCEAN_TOKEN: ${{ secrets.DIGITALOCEAN_TOKEN }}
        run: exec nonet sweep --on digitalocean
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: nonet-runs
          path: runs
          retention-days: 14
