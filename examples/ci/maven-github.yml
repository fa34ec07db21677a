# Runs the tests of a Maven project that uses Nonet, with two pairs of versions. Copy this file to .github/workflows/cluster.yml,
# and set the project's variable NONET to a URL from which your CI can clone Nonet.
# These versions of the actions run on Node 24, for which a self-hosted runner needs version 2.327.1 or newer.
name: cluster
on: [push, pull_request]
jobs:
  test:
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        include:
          - { consul: 1.14.3, nomad: 1.6.3 }
          - { consul: 1.13.9, nomad: 1.4.3 }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25, cache: maven }
      - id: nonet
        env: { NONET: "${{ vars.NONET }}" }
        run: |
          git clone --depth 1 "$NONET" ../nonet
          mvn -B -q -f ../nonet install -DskipTests -DskipScenarios -DskipChecks
          echo "recipe=$(git -C ../nonet rev-parse HEAD:images)" >>"$GITHUB_OUTPUT"
      # The cache has all tags of nonet/machine, since the image of another pair is a layer on the default one.
      # A new recipe gets a new key. GitHub saves the cache only if the job passes.
      - id: images
        uses: actions/cache@v5
        with:
          path: ~/nonet-images.tar
          key: nonet-${{ steps.nonet.outputs.recipe }}-${{ matrix.consul }}-${{ matrix.nomad }}
      - if: steps.images.outputs.cache-hit == 'true'
        run: docker load -qi ~/nonet-images.tar
      - run: mvn -B test -Dnonet.runs=target/runs -Dnonet.consul=${{ matrix.consul }} -Dnonet.nomad=${{ matrix.nomad }}
      - if: steps.images.outputs.cache-hit != 'true'
        run: docker save -o ~/nonet-images.tar nonet/machine
      - if: always()
        run: ../nonet/nonet report all target/runs && cat target/runs/summary.md >>"$GITHUB_STEP_SUMMARY"
      - if: always()
        uses: actions/upload-artifact@v7
        with: { name: "runs-${{ matrix.consul }}-${{ matrix.nomad }}", path: target/runs }
