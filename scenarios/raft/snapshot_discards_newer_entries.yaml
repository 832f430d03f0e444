# A follower that discards the entries after an installed snapshot loses acknowledged entries.
sim: 1
scenario: snapshot_discards_newer_entries
about: >-
  The broken variant omits the rule that entries after the snapshot's last entry are retained (Raft
  paper, figure 13, step 6). The snapshot is sent to n3 twice, because the first copy is delayed.
  When that copy arrives, n1 and n3 have the next entry, so that entry is committed.
nodes:
  count: 3
  run: raft
  variant: snapshot_discards_newer_entries
  settings: {snapshot_every: 2}
clients: {count: 1, timeout: 3s}
time: {run: 20s, recover: 2s}
steps:
  - {drop: RequestVote, from: n2, nth: all}
  - {drop: RequestVote, from: n3, nth: all}
  - {perform: write x = 1, client: c1}
  - {isolate: n3, id: away}
  - {perform: write x = 2, client: c1}
  - {perform: write x = 3, client: c1}
  - {perform: write x = 4, client: c1}
  - {perform: write x = 5, client: c1}
  - {perform: write x = 6, client: c1}
  - {hold: InstallSnapshot, to: n3, nth: 1, id: late}
  - {end: away}
  - {until: {delivered: InstallSnapshot, to: n3}}
  - {wait: 20ms}
  - {isolate: n2}
  - {perform: write x = 7, client: c1}
  - {end: late}
  - {wait: 50ms}
check:
  - invariants
expect: {violation: committed-is-on-majority}
seeds: 1..10
