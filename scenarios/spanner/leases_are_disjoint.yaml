# A new leader waits for the old lease to expire, and the old leader then stops serving reads.
sim: 1
scenario: leases_are_disjoint
about: >-
  Same steps as overlapping_leases and read_after_lease_expiry, with the correct protocol. See
  Corbett et al. 2012, section 4.1.1 and appendix A.
nodes: {count: 3, run: spanner, settings: {shards: 1, lease: 2s}}
clients: {count: 2, timeout: 4s}
workload: {kind: rw-register}
time: {run: 10s, recover: 0s}
steps:
  - {perform: [write x = 1], client: c1}
  - {wait: 100ms}
  - {partition: [[n1, c2], [n2, n3, c1, time_master1, time_master2, time_master3]]}
  - {perform: [write x = 2], client: c1}
  - {perform: [read x], client: c2, through: n1, result: fail}
override: {n1/random/shard1.leader_timeout/1: 100ms}
check:
  - invariants
expect: pass
seeds: 1..5
