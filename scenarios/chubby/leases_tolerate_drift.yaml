# A client whose clock is slow stops using its cache in time, even if the master's clock is fast.
sim: 1
scenario: leases_tolerate_drift
nodes: {count: 3, run: chubby, settings: {session_lease: 3s, grace_period: 9s}}
clients: {count: 2, timeout: 4s}
time: {run: 9s, recover: 0s}
clocks:
  - {node: c1, drift: -9000ppm}
  - {node: n1, drift: 9000ppm}
  - {node: n2, drift: 9000ppm}
  - {node: n3, drift: 9000ppm}
steps:
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {isolate: c1}
  - {perform: write x = 2, client: c2}
  - {perform: read x, client: c1, result: {fail: timeout}}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..5
