# Three-phase commit violates atomicity in a partition: one side commits and the other aborts.
sim: 1
scenario: figure_25_three_phases_split
about: >-
  The protocol is unmodified. The coordinator crashes after it has prepared n1 to commit, and n1 is
  partitioned from n2 and n3. Each side assumes that the other has crashed. See Raptis, Distributed
  Systems for Practitioners, figure 25.
nodes: {count: 3, run: atomic_commit, settings: {protocol: three_phase}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {drop: PrepareToCommit, from: c1, to: n2}
  - {drop: PrepareToCommit, from: c1, to: n3}
  - {begin: [write x = 1, write y = 2, write z = 3], client: c1}
  - {until: {sent: Standing, from: n1}}
  - {crash: c1}
  - {partition: [[n1], [n2, n3]], id: cut}
  - {wait: 3s}
  - {end: cut}
  - {wait: 1s}
  - {perform: [read x, read y, read z], client: c2, result: [1, nil, nil]}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..10
