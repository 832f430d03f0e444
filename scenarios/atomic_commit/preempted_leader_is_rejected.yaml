# The acceptors reject a leader whose ballot was superseded, so that leader does not commit.
sim: 1
scenario: preempted_leader_is_rejected
about: >-
  n1 finds both votes and proposes a commit, but its request is delayed. n2 finds only its own vote
  and gets an abort chosen in a later ballot.
nodes: {count: 4, run: atomic_commit, settings: {rpc_timeout: 1s}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 10s, recover: 3s}
steps:
  - {wait: 1s}
  - {drop: Phase2a, from: n1, to: n2}
  - {drop: Phase2a, from: n1, to: n4}
  - {drop: Phase1b, from: n2, to: n1}
  - {drop: Phase1b, from: n3, to: n2, nth: all}
  - {drop: Abort, from: n2, to: n1}
  - {begin: [write x = 1, write y = 2], client: c1}
  - {until: {failpoint: voted_yes, nth: 2}}
  - {crash: c1}
  - {wait: 50ms}
  - {hold: Phase2a, from: n1, id: late}
  - {until: {sent: Abort, from: n2}}
  - {end: late}
  - {wait: 2s}
  - {perform: [read x, read y], client: c2, result: [nil, nil]}
check:
  - strict-serializable
  - invariants
  - invariant: several-took-over
expect: pass
seeds: 1..10
