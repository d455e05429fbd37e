# Grades all student repositories once, in the instructors' private copy of Assay, and posts nothing. The artifact has
# grades.csv, the students' feedback and the grade database. The last push before the deadline counts.
# To give each push a score instead, see docs/how-to/github.md.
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
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Write the course file and the key
        env:
          COURSE_KEY: ${{ secrets.COURSE_KEY }}
          ORGANIZATION: ${{ inputs.organization }}
          PREFIX: ${{ inputs.prefix || inputs.lab }}
          DEADLINE: ${{ inputs.deadline }}
        run: |
          mkdir results
          umask 077
          [ -z "$COURSE_KEY" ] || printf '%s\n' "$COURSE_KEY" > "$RUNNER_TEMP/course.key"
          jq -n '{schema: "assay/course/v1", attempts: "last", late: {mostDays: 0},
              courseKey: (if env.COURSE_KEY == "" then null else env.RUNNER_TEMP + "/course.key" end),
              labs: {(env.LAB): {due: (if env.DEADLINE == "" then null else env.DEADLINE end),
                  repositoryPrefix: env.PREFIX, github: {organization: env.ORGANIZATION}}}}' > results/course.json
      - name: Build Assay
        run: ./assay labs
      - name: Grade
        env:
          GH_TOKEN: ${{ secrets.SUBMISSIONS_TOKEN }}
        run: ./assay class update --course results --github --no-post --require-level 2
      - name: Export the grades
        if: always()
        run: ./assay class export --course results --out results/grades.csv
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: grades-${{ inputs.lab }}
          path: results
