# Tries a student's project and the installed program on three systems, in each of their shells.
name: students

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: students-${{ github.ref }}
  cancel-in-progress: true

jobs:
  publish:
    # An instructor's private copy needs its minutes for grading, so there this runs only on request.
    if: github.event_name == 'workflow_dispatch' || vars.CHECKS == 'true' || github.event.repository.visibility == 'public'
    runs-on: ubuntu-latest
    timeout-minutes: 15
    outputs:
      java: ${{ steps.java.outputs.version }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        id: java
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .github/try-desktop prepare handed-out
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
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
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          # score.json records the JDK build.
          java-version: ${{ needs.publish.outputs.java }}
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: handed-out
      - shell: bash
        env:
          STUDENT_SHELL: ${{ matrix.shell }}
        run: bash try-desktop "$STUDENT_SHELL"
