# A transaction that is retried across a failover of the sequencers is executed once.
sim: 1
scenario: leader_fails_after_commit
about: >-
  The leader crashes after it has committed the epoch, and its response is lost. The next leader
  finds the transaction in the log and returns the same position.
nodes: {count: 3, run: calvin, settings: {consensus: [raft, paxos]}}
clients: {count: 2, timeout: 3s}
workload: {kind: list-append}
time: {run: 5s, recover: 2s}
steps:
  - {perform: [append x 1], client: c1}
  - {drop: Ordered, to: c1, nth: all, id: lost}
  - {begin: [append x 2], client: c1}
  - {until: {failpoint: epoch_committed}}
  - {wait: 20ms}
  - {crash: sequencer.leader}
  - {end: lost}
  - {await: c1}
  - {perform: [read x], client: c2, result: [[1, 2]]}
check:
  - strict-serializable
  - invariants
  - invariant: retry-crossed-failover
expect: pass
seeds: 1..10
