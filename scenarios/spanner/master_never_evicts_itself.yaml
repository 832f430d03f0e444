# Two time masters that keep answering after the same jump outvote the correct one.
sim: 1
scenario: master_never_evicts_itself
about: >-
  Same faults as diverging_masters_evict_themselves. The broken variant omits the rule that a
  master checks its reference against its local clock. See Corbett et al. 2012, section 3.
nodes: {count: 3, run: spanner, variant: master_never_evicts_itself}
clients: {count: 2, timeout: 2s}
faults:
  - {at: 1500ms, clock: time_master1, step: 3s}
  - {at: 1500ms, clock: time_master2, step: 3s}
workload: {kind: list-append, rate: 5/s}
time: {run: 4s, recover: 2s}
check:
  - invariant: true-time-is-bounded
expect: {violation: true-time-is-bounded}
seeds: 1..10
