# Tries a student's project and the installed program on three systems, in each of their shells.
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
    outputs:
      java: ${{ steps.java.outputs.version }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        id: java
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .github/try-desktop prepare handed-out
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: handed-out
          path: handed-out

  check:
    needs: publish
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        shell: [bash]
        include:
          - { os: windows-latest, shell: cmd }
          - { os: windows-latest, shell: pwsh }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          # score.json records the JDK build.
          java-version: ${{ needs.publish.outputs.java }}
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: handed-out
      - shell: bash
        env:
          STUDENT_SHELL: ${{ matrix.shell }}
        run: bash try-desktop "$STUDENT_SHELL"
