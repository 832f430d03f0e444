name: Set up Ordeal
description: >-
  Installs Ordeal on Debian or Ubuntu: from a package in the workspace, or else from a release of its
  repository, or else from a build of that repository, which is cached.
inputs:
  package:
    description: A .deb file in the workspace, or a pattern such as ci/ordeal_*.deb. Used if it exists.
    default: ''
  repository:
    description: The public repository that holds Ordeal, as OWNER/NAME or as a Git URL.
    default: ''
  ref:
    description: The tag, branch or commit of that repository. A tag such as v0.3.0 may have a release.
    default: ''
  library:
    description: If true, also installs the compiler and the libraries for find_package(ordeal).
    default: 'false'
runs:
  using: composite
  steps:
    - id: locate
      shell: bash
      env:
        PACKAGE: ${{ inputs.package }}
        REPOSITORY: ${{ inputs.repository }}
        REF: ${{ inputs.ref }}
      run: bash "$GITHUB_ACTION_PATH/setup.sh" locate "$PACKAGE" "$REPOSITORY" "$REF"
    - id: cache
      if: steps.locate.outputs.cache-key != ''
      uses: actions/cache/restore@v4
      with:
        path: ~/.cache/setup-ordeal/package
        key: ${{ steps.locate.outputs.cache-key }}
    # toolchain.sh takes GCC and CMake from conda-forge, unless the runner's are new enough.
    - if: inputs.library == 'true' || steps.locate.outputs.cache-key != ''
      uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
        generate-run-shell: false
    - if: steps.locate.outputs.cache-key != '' && steps.cache.outputs.cache-hit != 'true'
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/setup.sh" build
    # Saved now and not after the job, so that a job that finds a bug does not lose the build.
    - if: steps.locate.outputs.cache-key != '' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v4
      with:
        path: ~/.cache/setup-ordeal/package
        key: ${{ steps.locate.outputs.cache-key }}
    - shell: bash
      env:
        LIBRARY: ${{ inputs.library }}
      run: bash "$GITHUB_ACTION_PATH/setup.sh" install "$LIBRARY"
