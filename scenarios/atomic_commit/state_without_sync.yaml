# A participant that reports a commit before syncing it loses the commit in a power failure.
sim: 1
scenario: state_without_sync
about: >-
  The broken variant omits the rule that a participant syncs its state before it reports that state.
nodes: {count: 4, run: atomic_commit, variant: state_without_sync}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1, write y = 2], client: c1}
  - {wait: 100ms}
  - {crash: n1, disk: lose-unsynced, for: 100ms}
  - {wait: 1s}
  - {perform: [read x, read y], client: c2, result: [nil, 2]}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..10
