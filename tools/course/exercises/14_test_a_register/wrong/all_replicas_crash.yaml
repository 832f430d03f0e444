# correct: all replicas crash before the first request
sim: 1
nodes: {count: 3, run: abd}
clients: {count: 2, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1}
time: {run: 5s, recover: 0s}
faults:
  - {at: 0s, isolate: c1}
  - {at: 0s, isolate: c2}
