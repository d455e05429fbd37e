name: build

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: build-${{ github.ref }}
  cancel-in-progress: true

jobs:
  build:
    # An instructor's private copy needs its minutes for grading, so there this runs only on request.
    if: github.event_name == 'workflow_dispatch' || vars.CHECKS == 'true' || github.event.repository.visibility == 'public'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        # Together, these are all steps of .ci/run.
        steps:
          - build contracts gradescope workflows
          - long
          - generated labs
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # .ci/style and .ci/labs need the history.
          fetch-depth: 0
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # Without root .ci/run installs nothing. The machine has PostgreSQL and a browser. .github/lint builds actionlint with Go.
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends wine wine64 redis-server nats-server pgbouncer shellcheck golang-go
      # A pull request is checked out as a merge commit, whose first parent is the target branch.
      - run: .ci/run ${{ github.event_name == 'pull_request' && '--changed HEAD^1' || '' }} ${{ matrix.steps }}
      - name: Publish the times
        if: ${{ !cancelled() && hashFiles('target/ci/times') != '' }}
        run: sed 's/^/    /' target/ci/times >> "$GITHUB_STEP_SUMMARY"
      - if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: test-reports-${{ strategy.job-index }}
          path: '**/target/*-reports/'
