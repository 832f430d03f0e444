# An installed snapshot and the entries after it survive a follower's crash.
sim: 1
scenario: installed_snapshot_is_durable
about: >-
  In the end only n2 and n3 are running, and only n3 has the last write.
nodes: {count: 3, run: raft, settings: {snapshot_every: 3}}
clients: {count: 1, timeout: 3s}
override: {n1/random/election_timeout/1: 100ms}
time: {run: 15s, recover: 2s}
steps:
  - {wait: 1s}
  - {crash: n3, id: away}
  - {perform: write x = 1, client: c1}
  - {wait: 20ms}
  - {perform: write x = 2, client: c1}
  - {wait: 20ms}
  - {perform: write x = 3, client: c1}
  - {wait: 20ms}
  - {perform: write x = 4, client: c1}
  - {wait: 20ms}
  - {perform: write x = 5, client: c1}
  - {wait: 20ms}
  - {end: away}
  - {wait: 1s}
  - {crash: n2, id: behind}
  - {perform: write x = 6, client: c1}
  - {crash: n1}
  - {crash: n3, disk: lose-unsynced, for: 1ms}
  - {end: behind}
  - {perform: read x, client: c1, result: 6}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
