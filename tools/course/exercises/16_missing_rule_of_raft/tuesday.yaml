# The failure that tuesday.txt shows.
sim: 1
nodes: {count: 3, run: raft, variant: vote_without_sync}
clients: {count: 2, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1}
time: {run: 8s, recover: 1s}
faults:
  - {every: 10ms..100ms, random: [crash], for: 10ms..100ms, max_down: minority}
check:
  - invariant: election-safety
seeds: 1..1
