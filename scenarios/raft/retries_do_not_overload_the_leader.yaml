# A leader whose latency exceeds the clients' timeout still serves them.
sim: 1
scenario: retries_do_not_overload_the_leader
about: >-
  The leader replicates one entry at a time, so a command waits longer than the 100 ms after which
  its client sends it again. A retry waits for the pending entry. If the leader appended every
  retry, its queue would grow faster than it drains, and no client would be served in time.
nodes:
  count: 3
  run: raft
  settings: {batch_max: 1, rpc_timeout: 50ms, sessions: registered}
clients: {count: 12, timeout: 1s}
network: {latency: 6ms..12ms}
disk: {sync: 6ms..12ms}
workload: {kind: register, rate: 20/s, mix: {read: 10%, write: 90%}}
time: {run: 8s, recover: 1s..60s}
check:
  - linearizable
  - invariants
  - available: {served_within: 2s}
expect: pass
seeds: 1..10
