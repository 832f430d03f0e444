# Promoting the first backup instead of the most up-to-date backup loses the last write.
sim: 1
scenario: promote_first_backup
about: >-
  The broken variant omits the rule that the backup with the most updates becomes the next leader.
  Only n3 has the last write when n1 crashes.
nodes:
  count: 3
  run: primary_backup
  variant: promote_first_backup
  settings: {acknowledged_by: one}
clients: {count: 2, timeout: 3s}
time: {run: 10s, recover: 3s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {drop: Update, from: n1, to: n2, nth: all}
  - {perform: write x = 2, client: c1, through: n1}
  - {crash: n1, disk: lose-unsynced}
  - {perform: read x, client: c2, result: 1}
check:
  - linearizable
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
