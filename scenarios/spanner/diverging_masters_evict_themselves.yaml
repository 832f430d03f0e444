# Time masters whose reference jumps stop answering, so even a majority of them does no harm.
sim: 1
scenario: diverging_masters_evict_themselves
about: >-
  Two of three masters receive the same wrong GPS signal. Each notices that it disagrees with its
  local clock. See Corbett et al. 2012, section 3.
nodes: {count: 3, run: spanner}
clients: {count: 2, timeout: 2s}
faults:
  - {at: 1500ms, clock: time_master1, step: 3s}
  - {at: 1500ms, clock: time_master2, step: 3s}
workload: {kind: list-append, rate: 5/s}
time: {run: 4s, recover: 2s}
check:
  - strict-serializable
  - invariants
  - available: {at_least: 99%}
expect: pass
seeds: 1..10
