# Every failure detector finds a crash, but they differ in speed and in false positives under loss.
sim: 1
scenario: detectors_on_a_bad_link
about: >-
  Run this scenario with each value of `detector`, and compare the report section "Failure detector
  accuracy". See Raptis, Distributed Systems for Practitioners, on heartbeat and accrual failure
  detectors.
nodes: {count: 5, run: gossip, settings: {detector: phi, phi: 3}}
clients: {count: 0}
network: {loss: 30%}
time: {run: 80s, recover: 0s}
faults:
  - {at: 60s, crash: n3}
check:
  - invariants
  - invariant: node-declared-dead
expect: pass
seeds: 1..10
