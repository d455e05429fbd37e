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
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      # Through sh, because a commit from Windows or a browser can lose the executable bit.
      - name: Public tests
        run: |
          sh ./assay grade --public @lab.id@ . --formats github,html
          jq -e 'all(.tests[]; .status == "passed")' assay-out/score.json > /dev/null
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: report
          path: |
            assay-out/report.html
            assay-out/traces
          if-no-files-found: ignore
          retention-days: 7
