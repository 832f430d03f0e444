# Quorum commit blocks when every participant is isolated, because no partition has a quorum.
sim: 1
scenario: isolated_participants_block
about: >-
  The protocol stays safe but makes no progress until the partition heals. Then n1 leads the other
  participants to commit. See Raptis, Distributed Systems for Practitioners, section on quorum-based
  commit.
nodes: {count: 3, run: atomic_commit, settings: {protocol: quorum}}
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
  - {partition: [[n1], [n2], [n3]], id: cut}
  - {wait: 3s}
  - {perform: [read x], client: c2, result: fail}
  - {perform: [read y], client: c2, result: fail}
  - {perform: [read z], client: c2, result: fail}
  - {end: cut}
  - {wait: 1s}
  - {perform: [read x, read y, read z], client: c2, result: [1, 2, 3]}
check:
  - strict-serializable
  - invariants
  - invariant: participant-blocked
expect: pass
seeds: 1..10
