# If a checkpoint has writes from beyond its position, the replay applies them twice.
sim: 1
scenario: fuzzy_checkpoint
about: >-
  The broken variant omits the rule that a checkpoint reflects exactly a prefix of the log. Same
  steps as scheduler_recovers_from_checkpoint.
nodes: {count: 2, run: calvin, variant: fuzzy_checkpoint, settings: {checkpoint_every: 1}}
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
  - {perform: [read a1, read a3, read a5], client: c3, result: [4, 4, 7]}
check:
  - invariant: execution-is-deterministic
expect: {violation: execution-is-deterministic}
seeds: 1..10
