# Runs the public tests on each push. The result is for practice and is not your grade.
name: public tests

on: push

permissions:
  contents: read

concurrency:
  group: public-tests-${{ github.ref }}
  cancel-in-progress: true

jobs:
  public-tests:
    if: ${{ !github.event.repository.is_template }}
    runs-on: ubuntu-latest
    timeout-minutes: 10
    env:
      XDG_CACHE_HOME: ${{ github.workspace }}/.cache
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        id: java
        with:
          distribution: temurin
          java-version: 25
      # Start-up caches. GitHub restores only what this repository has saved.
      - uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        id: cache
        continue-on-error: true
        with:
          path: |
            .cache/assay/*/*
            !.cache/assay/*/drafts
          key: assay-${{ runner.os }}-${{ runner.arch }}-${{ steps.java.outputs.version }}-${{ hashFiles('.assay/**/*.jar') }}
      # Through sh, because a commit from Windows or a browser can lose the executable bit.
      - name: Public tests
        run: |
          ls .cache/assay/*/javac-*.aot > /dev/null 2>&1 || export ASSAY_CACHES="${ASSAY_CACHES:-wait}"
          rm -f assay-out/score.json
          sh ./assay grade --public @lab.id@ . --formats github,html || {
            status=$?
            [ -f assay-out/score.json ] || echo "::error::Assay did not finish, so there is no result. See the log, and run the job again."
            exit "$status"
          }
          jq -e 'all(.tests[]; .status == "passed")' assay-out/score.json > /dev/null
      - uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        if: ${{ !cancelled() && steps.cache.outputs.cache-hit != 'true' && hashFiles('.cache/assay/*/javac-*.aot') != '' }}
        continue-on-error: true
        with:
          path: |
            .cache/assay/*/*
            !.cache/assay/*/drafts
          key: ${{ steps.cache.outputs.cache-primary-key }}
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: failure()
        with:
          name: report
          path: |
            assay-out/report.html
            assay-out/traces
          if-no-files-found: ignore
          retention-days: 7
