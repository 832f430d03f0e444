# Under faults, no seat is sold twice and no confirmed reservation is lost.
sim: 1
nodes: {count: 3, run: tickets}
clients: {count: 4, timeout: 300ms}
workload: {kind: seats, rate: 50/s}
time: {run: 10s, recover: 2s}
faults:
  - every: 500ms..2s
    random: [crash, partition, pause, loss, duplicate, reorder, slow]
    for: 10ms..300ms
    max_down: all
check: [linearizable]
seeds: 1..100
