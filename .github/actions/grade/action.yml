# See docs/how-to/ci.md. Inputs reach the scripts only through environment variables, so they are never run as code.
name: Grade with Assay
description: Installs Assay, grades one submission, and reports annotations, a job summary and the score.

inputs:
  lab:
    description: The lab's id.
    required: true
  path:
    description: The submission.
    default: .
  labs:
    description: The folder of your lab pack.
    default: ''
  built-in-labs:
    description: Whether to install the built-in labs, including their hidden tests.
    default: 'false'
  public:
    description: Whether to run only the public tests.
    default: 'false'
  require-all-tests:
    description: Whether the step fails unless all tests pass.
    default: 'false'
  fail-under:
    description: The step fails if the score is below this number of points.
    default: ''
  archive:
    description: The path of a .tar.gz from `assay publish program`, to use instead of the program that this action belongs to.
    default: ''
  release-url:
    description: The URL of a folder with the release's files, if they are not to be downloaded from the action's repository.
    default: ''
  sha256:
    description: The archive's checksum. For a release, the default is the one in its SHA256SUMS.
    default: ''
  cache:
    description: Whether to keep Assay's start-up caches in this repository's Actions cache.
    default: 'true'

outputs:
  score:
    description: The score in points. It is empty if Assay produced no result.
    value: ${{ steps.grade.outputs.score }}
  max:
    description: The highest possible score.
    value: ${{ steps.grade.outputs.max }}
  status:
    description: Either graded or ungradable.
    value: ${{ steps.grade.outputs.status }}
  reports:
    description: The folder with score.json, report.html, junit.xml and the traces.
    value: ${{ steps.grade.outputs.reports }}

runs:
  using: composite
  steps:
    - id: install
      shell: bash
      env:
        # An action that is used by its path has no action_repository.
        REPOSITORY: ${{ github.action_repository || github.repository }}
        ARCHIVE: ${{ inputs.archive }}
        RELEASE_URL: ${{ inputs.release-url }}
        SHA256: ${{ inputs.sha256 }}
        BUILT_IN_LABS: ${{ inputs.built-in-labs }}
        CACHE: ${{ inputs.cache }}
        LAB: ${{ inputs.lab }}
        PACK: ${{ inputs.labs }}
      run: bash "$GITHUB_ACTION_PATH/install"
    - uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      if: steps.install.outputs.cache != ''
      continue-on-error: true
      with:
        path: |
          ${{ steps.install.outputs.cache }}/*
          !${{ steps.install.outputs.cache }}/drafts
        key: ${{ steps.install.outputs.key }}
    # The runner gives this variable to JavaScript actions, but not to shell steps.
    - id: cache-mode
      uses: actions/github-script@3a2844b7e9c422d3c10d287c895573f7108da1b3 # v9.0.0
      if: steps.install.outputs.cache != ''
      continue-on-error: true
      with:
        script: return process.env.ACTIONS_CACHE_MODE ?? ''
        result-encoding: string
    - id: grade
      shell: bash
      env:
        ASSAY: ${{ steps.install.outputs.assay }}
        LAB: ${{ inputs.lab }}
        SUBMISSION: ${{ inputs.path }}
        PACK: ${{ inputs.labs }}
        PUBLIC: ${{ inputs.public }}
        REQUIRE_ALL_TESTS: ${{ inputs.require-all-tests }}
        FAIL_UNDER: ${{ inputs.fail-under }}
        CACHE_MODE: ${{ steps.cache-mode.outputs.result }}
        CACHE_FOLDER: ${{ steps.install.outputs.cache }}
      run: bash "$GITHUB_ACTION_PATH/grade"
    - uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      if: always() && steps.grade.outputs.filled == 'true'
      continue-on-error: true
      with:
        path: |
          ${{ steps.install.outputs.cache }}/*
          !${{ steps.install.outputs.cache }}/drafts
        key: ${{ steps.install.outputs.key }}
