# Five Python nodes broadcast values under network partitions.
sim: 1
nodes: {count: 5, exec: [python3, broadcast.py]}
clients: {count: 5}
workload: {kind: broadcast, rate: 20/s, final_reads: all}
time: {run: 20s, recover: 10s}
faults:
  - {every: 5s..10s, random: [partition], for: 2s..5s}
