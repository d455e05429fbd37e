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
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        id: java
        with:
          distribution: temurin
          java-version: 25
      # Start-up caches. GitHub restores only what this repository has saved.
      - uses: actions/cache/restore@v5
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
      - uses: actions/cache/save@v5
        if: ${{ !cancelled() && steps.cache.outputs.cache-hit != 'true' && hashFiles('.cache/assay/*/javac-*.aot') != '' }}
        continue-on-error: true
        with:
          path: |
            .cache/assay/*/*
            !.cache/assay/*/drafts
          key: ${{ steps.cache.outputs.cache-primary-key }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: report
          path: |
            assay-out/report.html
            assay-out/traces
          if-no-files-found: ignore
          retention-days: 7
