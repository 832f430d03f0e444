# Runs the scenarios on every change, and tries new seeds for ten minutes every night.
on:
  push:
  schedule: [{cron: '0 3 * * *'}]
jobs:
  ordeal:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
      # You must provide the ordeal package: build it with `./dev package` in Ordeal's source tree.
      - run: sudo apt-get install -y ./ordeal_*.deb g++ cmake libboost-context-dev libyaml-cpp-dev
          libsqlite3-dev libcli11-dev nlohmann-json3-dev
      - run: cmake -B build && cmake --build build
      # --no-exec rejects scenarios that start external programs (`exec:`), so that a change to a
      # scenario file alone cannot run a command here. Remove it only if you trust every author.
      - run: ./build/keeper run scenarios --no-exec --junit sim.xml ${{ github.event_name == 'schedule' && '--for 10m' || '' }}
      - uses: actions/upload-artifact@v4
        if: always()
        with: {name: runs, path: runs}
