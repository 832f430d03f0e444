# An operator's abort while the vote is still being synced turns the vote into a no and is safe.
sim: 1
scenario: operator_decides_before_the_vote
about: >-
  n3 is about to vote yes, and the operator aborts the transaction during its half-second sync. The
  yes vote has not been sent, so n3 can still vote no, and all nodes abort.
nodes: {count: 3, run: two_phase_commit, settings: {roles: separate, rpc_timeout: 5s}}
clients: {count: 2, timeout: 10s, retries: false}
disk: {sync: 500ms}
workload: {kind: rw-register}
time: {run: 30s, recover: 2s}
steps:
  - {wait: 5s}
  - {begin: [write x = 1, write y = 2], client: c1}
  - {until: {delivered: Prepare, to: n3}}
  - {operator: decide, at: n3, outcome: abort}
  - {await: c1, result: {fail: "aborted: a participant refused"}}
  - {perform: [read x, read y], client: c2, result: [nil, nil]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
