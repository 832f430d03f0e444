# Replays regressions/ and runs the scenarios on every push. Every night it also searches for new bugs.
#
# The job needs a source for Ordeal, and uses the first of these that exists:
# 1. A package committed as ci/ordeal_*.deb. `./dev package` builds it in Ordeal's source tree.
# 2. A public repository that holds Ordeal (OWNER/NAME or a Git URL): the repository variable
#    ORDEAL_REPOSITORY, or else the default below. The variable ORDEAL_REF selects another tag, branch or
#    commit. If there is no release for it, Ordeal is built once and cached.
name: ordeal
on:
  push:
  schedule: [{cron: '17 3 * * *'}]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  ordeal:
    runs-on: ubuntu-24.04
    container: '@ORDEAL_IMAGE@'  # Ordeal's libraries can be linked only on the release that built them
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/setup-ordeal
        with:
          package: ci/ordeal_*.deb
          repository: ${{ vars.ORDEAL_REPOSITORY || '@ORDEAL_REPOSITORY@' }}
          ref: ${{ vars.ORDEAL_REF || 'v@ORDEAL_VERSION@' }}
          library: true
      - name: Build
        run: cmake -B build && cmake --build build --parallel "$(nproc)"
      - name: Replay regressions/ and run scenarios/
        run: SIM_RUNS_DIR="$PWD/runs" ctest --test-dir build --output-on-failure --no-tests=error
      - name: Search for new bugs
        if: github.event_name != 'push'
        run: ./build/keeper fuzz keeper --no-exec --for 10m
      - if: failure()
        uses: actions/upload-artifact@v4
        with: {name: runs, path: runs}
