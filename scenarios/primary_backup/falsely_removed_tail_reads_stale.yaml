# A tail that is wrongly declared dead serves stale reads.
sim: 1
scenario: falsely_removed_tail_reads_stale
about: >-
  The protocol is unmodified: chain replication assumes that no live server is declared dead. With
  `reads: in_order`, the same steps are harmless. See Raptis, Distributed Systems for Practitioners,
  section on single-master replication.
nodes: {count: 3, run: primary_backup, settings: {shape: chain, reads: tail}}
clients: {count: 2, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {isolate: n3}
  - {perform: write x = 2, client: c1, through: n1}
  - {perform: read x, client: c2, through: n3, result: 1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..10
