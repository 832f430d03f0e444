# The failure that tuesday.txt shows.
sim: 1
nodes: {count: 4, run: abd, variant: quorum_of_half}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 5s, recover: 1s}
faults:
  - {at: 1s, partition: [[n1, n2, c1, c2], [n3, n4, c3, c4]], for: 2s}
seeds: 1..1
