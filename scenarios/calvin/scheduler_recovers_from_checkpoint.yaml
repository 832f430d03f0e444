# A scheduler restarts from a checkpoint and applies each later transaction once.
sim: 1
scenario: scheduler_recovers_from_checkpoint
about: >-
  Of three transactions, n1 has finished the first and the third when it writes a checkpoint and
  crashes. The checkpoint holds only the first. See Thomson et al. 2012, section 5.
nodes: {count: 2, run: calvin, settings: {checkpoint_every: 1}}
clients: {count: 3, timeout: 3s}
workload: {kind: bank}
time: {run: 5s, recover: 2s}
steps:
  - {perform: [write a1 = 5, write a3 = 5, write a5 = 5], client: c1}
  - {wait: 500ms}
  - {hold: RemoteValues, to: n1, id: late}
  - {begin: [add a1 -1, add a2 1], client: c1}
  - {until: {held: RemoteValues}}
  - {begin: [add a3 -1, add a4 1], client: c2}
  - {until: {held: RemoteValues, nth: 2}}
  - {perform: [add a5 1], client: c3}
  - {deliver: RemoteValues, nth: 1}
  - {until: {failpoint: checkpoint_synced, node: n1}}
  - {crash: n1, disk: lose-unsynced, for: 100ms}
  - {end: late}
  - {perform: [read a1, read a3, read a5], client: c3, result: [4, 4, 6]}
check:
  - invariants
  - invariant: checkpoint-was-restored
  - invariant: log-was-replayed
expect: pass
seeds: 1..10
