# The failure that monday.txt shows.
sim: 1
nodes: {count: 5, run: raft, variant: read_without_heartbeat}
clients: {count: 5, timeout: 1s}
workload: {kind: register, rate: 12/s, keys: 2, mix: {read: 60%, write: 40%, cas: 0%}}
time: {run: 20s, recover: 2s}
faults:
  - {at: 5s, isolate: leader, for: 4s}
  - {at: 13s, crash: n5, for: 2s}
seeds: 2..2
