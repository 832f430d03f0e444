# Granting a pre-vote despite a live leader lets a rejoining server depose that leader.
sim: 1
scenario: pre_vote_despite_leader
about: >-
  The broken variant omits the rule that a server refuses pre-votes while it hears from a leader
  (Ongaro's dissertation, sections 4.2.3 and 9.6). A server that was isolated rejoins after its
  election timeout and requests pre-votes.
nodes:
  count: 5
  run: raft
  variant: pre_vote_despite_leader
  settings: {pre_vote: on}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1}
time: {run: 10s, recover: 1s}
faults:
  - {every: 300ms..800ms, random: [isolate], for: 200ms..500ms, max_down: minority}
check:
  - invariant: no-disruptive-election
expect: {violation: no-disruptive-election}
seeds: 1..20
