# Five JavaScript nodes maintain a counter under network partitions. The counter is only eventually
# consistent, so it is read at the end of the run.
sim: 1
nodes: {count: 5, exec: [node, counter.js]}
clients: {count: 5}
workload: {kind: counter, rate: 20/s, mix: {add: 100%}, final_reads: all}
time: {run: 20s, recover: 10s}
faults:
  - {every: 5s..10s, random: [partition], for: 2s..5s}
