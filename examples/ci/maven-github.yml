# Runs the tests of a Maven project that uses Nonet. Copy this file to .github/workflows/cluster.yml, and set the project's variable
# NONET to a URL from which your CI can clone Nonet.
#
# The first run on main builds the nodes' image and pushes it to GitHub's registry. All later runs pull it.
name: cluster
on: [push, pull_request]
jobs:
  test:
    runs-on: ubuntu-24.04
    permissions: { contents: read, packages: write }
    env:
      NONET: ${{ vars.NONET }}
      NONET_IMAGE_REPOSITORY: ghcr.io/your-team/your-project/nonet    # in lower case
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25, cache: maven }
      - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
        env: { TOKEN: "${{ github.token }}" }
      - run: git clone --depth 1 "$NONET" ../nonet && mvn -B -q -f ../nonet install -DskipTests -DskipScenarios -DskipChecks
      - run: mvn -B verify -Dnonet.runs=target/runs
      - if: github.ref == 'refs/heads/main'
        run: docker push --all-tags "$NONET_IMAGE_REPOSITORY"
      - if: always()
        uses: actions/upload-artifact@v7
        with: { name: runs, path: target/runs }
