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
  nightly-tests:
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends wine wine64 redis-server nats-server pgbouncer
      - run: .ci/run nightly

  as-root:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # The test process runs as another user, who may not be able to enter the runner's home folder.
      - run: sudo cp -R . /srv/assay
      - run: sudo env "JAVA_HOME=$JAVA_HOME" /srv/assay/.github/test-as-root

  # With the longest time that GitHub allows.
  all-solutions:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ALL_SOLUTIONS=yes .ci/run labs

  release:
    needs: [nightly-tests, as-root, all-solutions]
    runs-on: ubuntu-latest
    timeout-minutes: 90
    permissions:
      contents: write
      # For the attestation.
      id-token: write
      attestations: write
    env:
      TAG: ${{ github.ref_name }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # .ci/style needs the history.
          fetch-depth: 0
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: What is released
        run: .github/release-notes "$TAG" > "$RUNNER_TEMP/notes.md"
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends wine wine64 redis-server nats-server pgbouncer shellcheck golang-go
      # This includes a search of the published files for hidden tests and solutions.
      - run: .ci/run build long contracts generated gradescope workflows
      - run: ./assay publish students --out handed-out
      - run: ./assay publish program --out handed-out
      - run: ./assay publish program --no-labs --out handed-out
      - run: .github/bill-of-materials "handed-out/assay-${TAG#v}.cdx.json"
      - name: Checksums
        working-directory: handed-out
        run: sha256sum -- *.zip *.tar.gz *.cdx.json > SHA256SUMS
      - name: Try the action with these archives
        id: trial
        uses: ./.github/actions/grade
        with:
          release-url: file://${{ github.workspace }}/handed-out
          labs: grader/cli/target/assay/labs
          lab: raft-election
          path: solutions/raft-election/reference
          require-all-tests: true
          cache: false
      - env:
          SCORE: ${{ steps.trial.outputs.score }}
        run: test "$SCORE" = 100
      # In a private copy, attestations need GitHub Enterprise Cloud.
      - if: ${{ !github.event.repository.private }}
        uses: actions/attest-build-provenance@4d101475d8b20a2381f78447822ac1eab6504dd8 # v4.2.2
        with:
          subject-checksums: handed-out/SHA256SUMS
      - name: Release
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$TAG" --verify-tag --notes-file "$RUNNER_TEMP/notes.md" handed-out/*.zip handed-out/*.tar.gz handed-out/*.cdx.json handed-out/SHA256SUMS
