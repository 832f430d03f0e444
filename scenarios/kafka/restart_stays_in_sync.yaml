# A leader that stays in sync across a quick power failure loses its unsynced records everywhere.
sim: 1
scenario: restart_stays_in_sync
about: >-
  The broken variant omits the rule that a restarted broker leaves the in-sync set. The leader
  restarts before its failure is detected. Both followers have the record, but truncate it because
  the leader lacks it.
nodes:
  count: 3
  run: kafka
  variant: restart_stays_in_sync
  settings: {partitions: 1}
clients: {count: 2, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: send x 1, client: c1}
  - {crash: n1, disk: lose-unsynced, id: down}
  - {end: down}
  - {perform: send x 2, client: c2}
check:
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
