# A transaction is not lost when its epoch is lost with the leading sequencer.
sim: 1
scenario: leader_fails_before_commit
about: >-
  The leader crashes after it has closed the epoch and before it has replicated it. The client has
  no position yet, so it submits the transaction to the next leader.
nodes: {count: 3, run: calvin, settings: {consensus: [raft, paxos]}}
clients: {count: 2, timeout: 3s}
workload: {kind: list-append}
time: {run: 5s, recover: 2s}
steps:
  - {perform: [append x 1], client: c1}
  - {begin: [append x 2, append y 2], client: c1}
  - {until: {failpoint: epoch_closed}}
  - {crash: sequencer.leader}
  - {await: c1}
  - {perform: [read x, read y], client: c2, result: [[1, 2], [2]]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
