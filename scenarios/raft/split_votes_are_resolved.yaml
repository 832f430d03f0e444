# After a split vote, randomized election timeouts let a later term elect a leader.
sim: 1
scenario: split_votes_are_resolved
about: >-
  Election timeouts vary by only 20 ms and latency is 5 to 15 ms, so split votes are common. The
  leader is crashed repeatedly to force many elections.
nodes: {count: 5, run: raft, settings: {election_timeout: 150ms..170ms}}
clients: {count: 3, timeout: 1s}
network: {latency: 5ms..15ms}
workload: {kind: register, rate: 7/s, keys: 2}
time: {run: 30s, recover: 5s}
faults:
  - {at: 4s, crash: leader, for: 2s}
  - {at: 10s, crash: leader, for: 2s}
  - {at: 16s, crash: leader, for: 2s}
  - {at: 22s, crash: leader, for: 2s}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..20
