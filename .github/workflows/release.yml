name: release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  # A Java runtime is made on the platform that it is for. The files that suit all platforms come from the first one.
  build:
    strategy:
      matrix:
        include:
          - { platform: linux_amd64, runner: ubuntu-24.04, files: "*" }
          - { platform: linux_arm64, runner: ubuntu-24.04-arm, files: "*_linux_arm64.tar.gz" }
          - { platform: darwin_amd64, runner: macos-15-intel, files: "*_darwin_amd64.tar.gz" }
          - { platform: darwin_arm64, runner: macos-15, files: "*_darwin_arm64.tar.gz" }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Unlike a distribution's own JDK, Temurin does not need that distribution's libraries.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/release build "$GITHUB_REF_NAME" target/release
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.platform }}
          path: target/release/${{ matrix.files }}
          if-no-files-found: error
          retention-days: 7

  # Users pull it with NONET_IMAGE_REPOSITORY=ghcr.io/OWNER/REPOSITORY. Its tag has the checksum of its recipe, and its architecture.
  image:
    needs: build
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: |
          export NONET_IMAGE_REPOSITORY=ghcr.io/${GITHUB_REPOSITORY,,}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          images/build
          docker push --all-tags "$NONET_IMAGE_REPOSITORY"
        env:
          TOKEN: ${{ github.token }}

  publish:
    needs: [build, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          path: target/release
          merge-multiple: true
      - run: .ci/release publish "$GITHUB_REF_NAME" target/release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
