# The grade of record. Runs in the instructors' private repository, fetches what students have handed in, and leaves the
# results there as an artifact. Hidden tests and the course key never get to a student's repository, and nothing that a
# student has written gets into the log or into a command.
# To give each push a score, with the time at which GitHub received it, see docs/how-to/github.md.
#
# Secrets: SUBMISSIONS_TOKEN, a fine-grained token that can read the contents of the students' repositories, and COURSE_KEY,
# from which hidden seeds derive; without it the standard seeds are used.
name: grade

on:
  workflow_dispatch:
    inputs:
      lab:
        description: The lab's id
        type: string
        required: true
      organization:
        description: Whose repositories they are
        type: string
        required: true
      prefix:
        description: The students' repositories are named PREFIX-USER; for Classroom 50 give CLASSROOM-ASSIGNMENT. Empty for the lab's id
        type: string
        required: false
      deadline:
        description: The last moment that counts, like 2026-10-01T23:59:59Z; empty for now
        type: string
        required: false
      packs:
        description: The folders of lab packs in this repository, separated by colons; empty for a built-in lab
        type: string
        required: false

permissions:
  contents: read

concurrency:
  group: grade-${{ inputs.lab }}

jobs:
  grade:
    runs-on: ubuntu-latest
    timeout-minutes: 350
    env:
      LAB: ${{ inputs.lab }}
      ASSAY_LABS: ${{ inputs.packs }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Fetch the submissions
        env:
          GH_TOKEN: ${{ secrets.SUBMISSIONS_TOKEN }}
          ORGANIZATION: ${{ inputs.organization }}
          PREFIX: ${{ inputs.prefix || inputs.lab }}
          DEADLINE: ${{ inputs.deadline }}
        run: .github/fetch-submissions "$ORGANIZATION" "$PREFIX" "$RUNNER_TEMP/submissions" "$DEADLINE"
      - name: Put the course key into a file
        env:
          COURSE_KEY: ${{ secrets.COURSE_KEY }}
        run: umask 077; [ -z "$COURSE_KEY" ] || printf '%s\n' "$COURSE_KEY" > "$RUNNER_TEMP/course.key"
      # Student code runs in here, so no secret is in its environment.
      - name: Grade them
        run: .github/grade-submissions "$LAB" "$RUNNER_TEMP/submissions" results "$RUNNER_TEMP/course.key"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: always()
        with:
          name: grades-${{ inputs.lab }}
          path: results
