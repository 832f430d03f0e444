# Without time masters, the uncertainty grows: commits slow down but stay correct.
sim: 1
scenario: time_masters_fail
about: >-
  All time masters crash after one second. The servers' clocks drift apart, and the uncertainty
  grows by 6 ms per second. See Corbett et al. 2012, sections 3 and 5.3.
nodes: {count: 3, run: spanner}
clients: {count: 3, timeout: 2s}
clocks:
  - {node: n1, drift: 5000ppm}
  - {node: n2, drift: -5000ppm}
faults:
  - {at: 1s, crash: time_master.all}
workload: {kind: list-append, rate: 5/s}
time: {run: 10s, recover: 2s}
check:
  - strict-serializable
  - invariants
  - available: {at_least: 99%}
expect: pass
seeds: 1..10
