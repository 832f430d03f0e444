# A snapshot from an earlier term does not depose the current leader.
sim: 1
scenario: stale_snapshot_is_rejected
about: >-
  A snapshot that n1 sends to n3 is delayed until n3 has caught up and leads a later term.
  n3 rejects it (Ongaro and Ousterhout 2014, figure 13). The client does not wait for an election.
nodes: {count: 3, run: raft, settings: {snapshot_every: 1}}
clients: {count: 1, timeout: 50ms}
network: {latency: 1ms}
disk: {sync: 1ms}
override: {n1/random/election_timeout/1: 100ms}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 500ms}
  - {crash: n3, id: lagging}
  - {perform: write x = 1, through: n1}
  - {wait: 20ms}
  - {perform: write x = 2, through: n1}
  - {wait: 100ms}
  # n3 catches up from a retransmission.
  - {hold: InstallSnapshot, to: n3, nth: 1}
  - {end: lagging}
  - {wait: 500ms}
  - {operator: transfer, to: n3}
  - {until: {role: leader, node: n3}}
  - {deliver: InstallSnapshot, to: n3}
  - {perform: write x = 3, through: n3}
check:
  - invariants
expect: pass
seeds: 1..10
