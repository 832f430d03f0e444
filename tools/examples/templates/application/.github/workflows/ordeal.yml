# Replays regressions/ and runs ordeal.yaml on every push. Every night it also searches for new bugs.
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
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/setup-ordeal
        with:
          package: ci/ordeal_*.deb
          repository: ${{ vars.ORDEAL_REPOSITORY || '@ORDEAL_REPOSITORY@' }}
          ref: ${{ vars.ORDEAL_REF || 'v@ORDEAL_VERSION@' }}
      - name: Allow the user namespaces that the tracer needs
        run: sudo sysctl --ignore kernel.apparmor_restrict_unprivileged_userns=0
      - name: Install the programs that unpack images
        run: sudo apt-get update && sudo apt-get install --yes skopeo umoci
      # A cached image is not pulled again. To update a tag such as `latest`, change the key.
      - uses: actions/cache@v4
        with:
          path: ~/.cache/ordeal/images
          key: ordeal-images-${{ hashFiles('ordeal.yaml', '@COMPOSE_FILE@') }}
      # The tests, and services with `build`, use the programs and packages of this machine.
      # @DEPENDENCY_STEPS@
      # The scenarios start this project's programs, so --no-exec cannot be used. Give this job no secrets.
      - name: Replay regressions/
        if: hashFiles('regressions/**/*.yaml') != ''
        run: sim run regressions
      - name: Run the scenario
        run: sim run ordeal.yaml
      - name: Search for new bugs
        if: github.event_name != 'push'
        run: sim fuzz ordeal.yaml --for 10m
      - if: failure()
        uses: actions/upload-artifact@v4
        with: {name: runs, path: runs}
