# What a student gets, tried as a student would on three systems: unpack it and type ./assay check. The untouched skeleton
# must fail its tests, which is exit code 1 and a count of them; Java ends with 1 too when it does not find the program.
name: students

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: students-${{ github.ref }}
  cancel-in-progress: true

jobs:
  publish:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./assay publish students raft-election --out handed-out
      - uses: actions/upload-artifact@v7
        with:
          name: handed-out
          path: handed-out/raft-election.zip

  check:
    needs: publish
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 10
    steps:
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@v8
        with:
          name: handed-out
      - name: Unpack
        shell: bash
        run: unzip -q raft-election.zip
      - name: Check on Linux and macOS
        if: runner.os != 'Windows'
        working-directory: raft-election
        run: |
          status=0
          ./assay check > told || status=$?
          cat told
          [ "$status" = 1 ]
          grep -q '0 of 19 passed' told
      - name: Check on Windows
        if: runner.os == 'Windows'
        working-directory: raft-election
        shell: pwsh
        run: |
          $told = .\assay.cmd check | Out-String
          $told
          if ($LASTEXITCODE -ne 1 -or $told -notmatch '0 of 19 passed') { exit 1 }
          exit 0
