# A leader that keeps its lease during a leadership transfer serves stale reads.
sim: 1
scenario: lease_kept_in_transfer
about: >-
  The broken variant omits the rule that a leader gives up its lease when it starts a transfer
  (Ongaro's dissertation, section 6.4.1). n1 has asked n2 to start an election and receives no
  messages about the result.
nodes:
  count: 3
  run: raft
  variant: lease_kept_in_transfer
  settings: {leases: on, election_timeout: 3s..4s}
clients: {count: 2, timeout: 20s}
time: {run: 60s, recover: 2s}
steps:
  - {drop: RequestVote, from: n2, nth: all, id: quiet2}
  - {drop: RequestVote, from: n3, nth: all, id: quiet3}
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {hold: RequestTransferVote, to: n1}
  - {hold: AppendEntries, to: n1}
  - {hold: AppendEntriesReply, to: n1}
  - {operator: transfer, to: n2, await: false}
  - {until: {role: leader, node: n2}}
  - {perform: write x = 2, client: c2, through: n2}
  - {perform: read x, client: c1, through: n1, result: any}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..10
