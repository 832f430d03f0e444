# An uncertainty that does not grow between polls is exceeded by an ordinary drift.
sim: 1
scenario: constant_uncertainty
about: >-
  Same faults as time_masters_fail. The broken variant omits the rule that the uncertainty grows by
  the worst-case drift. See Corbett et al. 2012, section 3.
nodes: {count: 3, run: spanner, variant: constant_uncertainty}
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
expect: {violation: strict-serializable}
seeds: 1..20
