# correct: requires the expired holder's write to succeed, but a correct server rejects it
sim: 1
nodes: {count: 2, run: lease_lock}
clients: {count: 2, timeout: 3s}
workload: {kind: lock}
time: {run: 12s, recover: 1s}
steps:
  - {perform: acquire x, client: c1}
  - {pause: c1, clocks: freeze, id: suspended}
  - {perform: acquire x, client: c2}
  - {perform: write x = 2, client: c2}
  - {end: suspended}
  - {perform: write x = 1, client: c1}
