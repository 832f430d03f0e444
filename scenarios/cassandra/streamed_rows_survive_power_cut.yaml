# A new replica syncs the streamed rows before it joins. Here n4 replaces n1 among the replicas of
# y, and then loses power. Only n3 and n4 have the write.
sim: 1
scenario: streamed_rows_survive_power_cut
nodes:
  count: 4
  run: cassandra
  settings: {members: 3, read: quorum, write: quorum, repair: 0s}
clients: {count: 1, retries: false}
time: {run: 3s, recover: 1s}
steps:
  - {drop: Mutate, to: n2, nth: all, id: without_n2}
  - {perform: write y = 1, through: n1}
  - {operator: join, node: n4}
  - {crash: n4, disk: lose-unsynced, for: 10ms}
  - {wait: 50ms}
  - {end: without_n2}
  - {drop: Fetch, to: n3, nth: all}
  - {perform: read y, through: n1, result: 1}
check: [invariants]
expect: pass
seeds: 1..2
