# A release: what students get and the program to install, with checksums. The tag names the version in pom.xml, and CHANGELOG.md has a section for it.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

concurrency:
  group: release-${{ github.ref }}

jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    permissions:
      contents: write
    env:
      TAG: ${{ github.ref_name }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # .ci/style needs the history.
          fetch-depth: 0
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: What is released
        run: .github/release-notes "$TAG" > "$RUNNER_TEMP/notes.md"
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq redis-server nats-server
      # This includes a search of the published files for hidden tests and solutions.
      - run: .ci/run
      - run: ./assay publish students --out handed-out
      - run: ./assay publish program --out handed-out
      - name: Checksums
        working-directory: handed-out
        run: sha256sum -- *.zip *.tar.gz > SHA256SUMS
      - name: Release
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$TAG" --verify-tag --notes-file "$RUNNER_TEMP/notes.md" handed-out/*.zip handed-out/*.tar.gz handed-out/SHA256SUMS
