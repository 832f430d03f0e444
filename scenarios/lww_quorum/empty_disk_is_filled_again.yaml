# Anti-entropy restores a replica that restarts with an empty disk.
sim: 1
scenario: empty_disk_is_filled_again
about: >-
  n3 restarts without any of its synced data. Anti-entropy restores the data within a few rounds.
  Then n3 is isolated and returns the value on its own.
nodes: {count: 3, run: lww_quorum, settings: {r: 1}}
clients: {count: 2, timeout: 5s}
time: {run: 20s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 1s}
  - {crash: n3, disk: wipe, for: 1s}
  - {wait: 10s}
  - {isolate: n3}
  - {perform: read x, client: c2, through: n3, result: 1}
check:
  - invariants
expect: pass
seeds: 1..10
