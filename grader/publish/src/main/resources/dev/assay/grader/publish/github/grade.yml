# Grades the students' new pushes and posts the results. `assay publish github` rewrites this file.
name: grade

on:
  schedule:
    - cron: '17 * * * *'
  workflow_dispatch:

# For the branch with the grade database. The students' repositories are reached with SUBMISSIONS_TOKEN.
permissions:
  contents: write

concurrency:
  group: grade

jobs:
  grade:
    runs-on: ubuntu-latest
    timeout-minutes: 130
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - name: Load the grade database
        id: load
        env:
          GH_TOKEN: ${{ github.token }}
          ASSAY_STORE: ${{ secrets.ASSAY_STORE }}
        run: sh database pull
      - name: Write the course key
        env:
          COURSE_KEY: ${{ secrets.COURSE_KEY }}
        run: umask 077; [ -z "$COURSE_KEY" ] || printf '%s\n' "$COURSE_KEY" > course.key
      # The time limit leaves room to save the progress. Exit code 1 means that a grade needs the instructor's attention.
      - name: Grade and post
        env:
          GH_TOKEN: ${{ secrets.SUBMISSIONS_TOKEN }}
          ASSAY_STORE: ${{ secrets.ASSAY_STORE }}
        run: |
          status=0
          timeout -k 30 120m sh assay/bin/assay class update --github --regrade --require-level 2 || status=$?
          [ "$status" = 1 ] || exit "$status"
          echo "::warning::Some final grades are withheld. The log lists the problems."
      - name: Save the grade database
        if: ${{ always() && steps.load.outcome == 'success' }}
        env:
          GH_TOKEN: ${{ github.token }}
          ASSAY_STORE: ${{ secrets.ASSAY_STORE }}
        run: sh database push
