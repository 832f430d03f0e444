# A server that believes every time master is misled by one that is wrong.
sim: 1
scenario: trust_every_master
about: >-
  Same clocks as wrong_master_is_outvoted. The broken variant omits the rule that a minority of
  masters is outvoted. See Corbett et al. 2012, section 3.
nodes: {count: 3, run: spanner, variant: trust_every_master}
clients: {count: 2, timeout: 2s}
clocks:
  - {node: time_master1, offset: -3s}
workload: {kind: list-append, rate: 5/s}
time: {run: 4s, recover: 2s}
check:
  - invariant: true-time-is-bounded
expect: {violation: true-time-is-bounded}
seeds: 1..10
