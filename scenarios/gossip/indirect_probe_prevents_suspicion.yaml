# Indirect pings prevent suspicion when only the link between two nodes is cut.
sim: 1
scenario: indirect_probe_prevents_suspicion
about: >-
  n1 gets no response from n2 and asks other nodes to ping it. With `indirect_probes: 0`, n1 would
  suspect n2 every time, and n2 would have to refute the suspicion. See Raptis, Distributed Systems
  for Practitioners, on gossip failure detectors.
nodes: {count: 5, run: gossip}
clients: {count: 1, timeout: 1s}
workload: {kind: counter, rate: 1/s}
time: {run: 8s, recover: 4s}
steps:
  - {drop: all, from: n1, to: n2, nth: all}
  - {drop: all, from: n2, to: n1, nth: all}
check:
  - invariants
expect: pass
seeds: 1..10
