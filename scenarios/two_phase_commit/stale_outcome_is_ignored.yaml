# A participant that knows the outcome ignores later responses that contradict it.
sim: 1
scenario: stale_outcome_is_ignored
about: >-
  The commit is delayed, so n2 asks all other nodes for the outcome. Then the commit arrives, and n1
  receives the acknowledgment and forgets the transaction. Only then does n1 answer the inquiry,
  with a presumed abort.
nodes: {count: 2, run: two_phase_commit}
clients: {count: 1, timeout: 5s}
workload: {kind: rw-register}
time: {run: 10s, recover: 1s}
steps:
  - {wait: 100ms}
  - {hold: Commit, from: n1, to: n2, id: late}
  - {hold: Inquire, from: n2, id: asks}
  - {begin: [write x = 1, write y = 2], client: c1, through: n1}
  - {until: {held: Inquire, from: n2, nth: 2}}
  - {end: late}
  - {wait: 20ms}
  - {deliver: Inquire, from: n2, nth: 2}
  - {end: asks}
  - {await: c1}
  - {wait: 1s}
  - {perform: [read x, read y], result: [1, 2]}
check:
  - invariants
  - strict-serializable
expect: pass
seeds: 1..10
