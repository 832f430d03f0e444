# A server that votes immediately after a restart breaks the current leader's lease.
sim: 1
scenario: lease_ignores_restart
about: >-
  The broken variant omits the rule that a restarted server does not vote for one election timeout,
  because it may have just heard from a leader. n3 receives nothing from n1 and requests votes. The
  lease of n1 depends on n2, which crashes, restarts and votes for n3.
nodes:
  count: 3
  run: raft
  variant: lease_ignores_restart
  settings: {leases: on, election_timeout: 1s..2s}
clients: {count: 2, timeout: 10s}
time: {run: 60s, recover: 2s}
steps:
  - {drop: RequestVote, from: n2, nth: all}
  - {drop: RequestVote, from: n3, nth: all, id: quiet}
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {drop: AppendEntries, from: n1, to: n3, nth: all}
  - {until: {role: candidate, node: n3}}
  - {drop: AppendEntries, from: n1, to: n2, nth: all}
  - {drop: AppendEntries, from: n3, to: n1, nth: all}
  - {crash: n2, for: 1ms}
  - {end: quiet}
  - {wait: 100ms}
  - {begin: write x = 2, client: c2, through: n3}
  - {wait: 100ms}
  - {perform: read x, client: c1, through: n1, result: any}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..10
