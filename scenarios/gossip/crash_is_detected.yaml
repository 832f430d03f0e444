# When a node crashes, all other nodes detect the crash.
sim: 1
scenario: crash_is_detected
about: >-
  This is the completeness property of a failure detector: every live node declares a crashed node
  dead within a known time. The report shows the detection time. See Raptis, Distributed Systems for
  Practitioners, on classes of failure detectors.
nodes: {count: 5, run: gossip}
clients: {count: 1, timeout: 1s}
workload: {kind: counter, rate: 1/s}
time: {run: 8s, recover: 4s}
steps:
  - {wait: 1s}
  - {crash: n3}
check:
  - invariants
  - invariant: node-declared-dead
expect: pass
seeds: 1..10
