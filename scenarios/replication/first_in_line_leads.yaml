# Promoting the first backup instead of the most up-to-date backup loses the last write.
sim: 1
scenario: first_in_line_leads
about: >-
  The broken variant omits the rule that the backup with the most updates becomes the next leader.
  Only n3 has the last write when n1 crashes.
nodes:
  count: 3
  run: replication
  variant: first_in_line_leads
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
  - invariant: acknowledged-is-kept
expect: {violation: acknowledged-is-kept}
seeds: 1..10
