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
            assay/cache/*
            !assay/cache/drafts
          key: assay-${{ runner.os }}-${{ runner.arch }}-${{ steps.java.outputs.version }}-${{ hashFiles('assay/*/*.jar', 'assay/labs/**') }}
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
      # The time limit leaves room to save the progress. Exit code 10 means that a grade needs the instructor's attention.
      - name: Grade and post
        env:
          GH_TOKEN: ${{ secrets.SUBMISSIONS_TOKEN }}
          ASSAY_STORE: ${{ secrets.ASSAY_STORE }}
        run: |
          # The caches need the same file times in every checkout.
          find assay -path assay/cache -prune -o -name '*.jar' -exec touch -t 198001020000 {} +
          ls assay/cache/javac-*.aot > /dev/null 2>&1 || export ASSAY_CACHES="${ASSAY_CACHES:-wait}"
          status=0
          ASSAY_FAILED_CHECK_CODE=10 timeout -k 30 120m sh assay/bin/assay class update --github --regrade --require-level 2 || status=$?
          [ "$status" = 10 ] || exit "$status"
          echo "::warning::Some final grades are withheld. The log lists the problems."
      - name: Save the grade database
        if: ${{ always() && steps.load.outcome == 'success' }}
        env:
          GH_TOKEN: ${{ github.token }}
          ASSAY_STORE: ${{ secrets.ASSAY_STORE }}
        run: sh database push
      - uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        if: ${{ !cancelled() && steps.cache.outputs.cache-hit != 'true' && hashFiles('assay/cache/javac-*.aot') != '' }}
        continue-on-error: true
        with:
          path: |
            assay/cache/*
            !assay/cache/drafts
          key: ${{ steps.cache.outputs.cache-primary-key }}
