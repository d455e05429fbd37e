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
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      # By sh, for a project that came from Windows or from a browser has lost the mark that it can be started.
      # What student code says is made inert before it is printed, so it is never a command to the runner.
      - name: Public tests
        run: |
          sh ./assay grade --public "$LAB" . --formats github,html
          jq -e 'all(.tests[]; .status == "passed")' assay-out/score.json > /dev/null
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: report
          # With the recordings that it names, which `./assay replay` runs again.
          path: |
            assay-out/report.html
            assay-out/traces
          if-no-files-found: ignore
