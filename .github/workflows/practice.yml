# Practice in a student's repository: the public tests, as a check and as annotations. No grade comes out of it, and nothing
# hidden is needed for it: the repository has its own Assay, as `assay publish students` has written it.
#
# A student's repository calls it with
#   on: push
#   jobs:
#     practice:
#       uses: OWNER/REPOSITORY/.github/workflows/practice.yml@main
#       with: { lab: raft-election }
# Let OWNER/REPOSITORY have this file alone. Whoever can call a workflow of a private repository can read all of it.
name: practice

on:
  workflow_call:
    inputs:
      lab:
        description: The lab's id
        type: string
        required: true

permissions:
  contents: read

concurrency:
  group: practice-${{ github.ref }}
  cancel-in-progress: true

jobs:
  practice:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    env:
      LAB: ${{ inputs.lab }}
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
      # By sh, for a project that came from Windows or from a browser has lost the mark that it can be started.
      # What student code says is made inert before it is printed, so it is never a command to the runner.
      - name: Public tests
        run: |
          ls .cache/assay/*/javac-*.aot > /dev/null 2>&1 || export ASSAY_CACHES="${ASSAY_CACHES:-wait}"
          rm -f assay-out/score.json
          sh ./assay grade --public "$LAB" . --formats github,html || {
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
        if: always()
        with:
          name: report
          # With the recordings that it names, which `./assay replay` runs again.
          path: |
            assay-out/report.html
            assay-out/traces
          if-no-files-found: ignore
