# A follower that acknowledges an entry before syncing it can lose a committed entry.
sim: 1
scenario: entry_without_sync
about: >-
  The broken variant omits the rule that a follower syncs its log before it responds (Raft paper,
  figure 2). n1 and n2 commit x = 2. n2 loses power and then forms a majority with n3, which never
  had the entry.
nodes: {count: 3, run: raft, variant: entry_without_sync}
clients: {count: 2, timeout: 10s}
time: {run: 30s, recover: 2s}
steps:
  - {drop: RequestVote, from: n2, nth: all, id: quiet2}
  - {drop: RequestVote, from: n3, nth: all, id: quiet3}
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {isolate: n3, id: away}
  - {perform: write x = 2, client: c1, through: n1}
  - {isolate: n1}
  - {crash: n2, disk: lose-unsynced, for: 1ms}
  - {end: away}
  - {end: quiet2}
  - {end: quiet3}
  - {until: {role: leader, node: n3}}
  - {perform: read x, client: c2, through: n3, result: any}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..10
