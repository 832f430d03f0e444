# Without check-quorum, an isolated leader never steps down, and its clients keep waiting.
sim: 1
scenario: leader_without_majority
about: >-
  The broken variant omits the rule that a leader steps down after an election timeout without
  responses from a majority (Ongaro's dissertation, section 6.2). The leader is isolated, and the
  other servers elect a new leader twice. The property is evaluated at elections and when the faults
  end.
nodes:
  count: 5
  run: raft
  variant: leader_without_majority
  settings: {check_quorum: on}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1}
time: {run: 6s, recover: 1s}
faults:
  - {at: 3s, isolate: leader}
  - {at: 4s, crash: leader, for: 1s}
check:
  - invariant: leader-has-majority
expect: {violation: leader-has-majority}
seeds: 1..10
