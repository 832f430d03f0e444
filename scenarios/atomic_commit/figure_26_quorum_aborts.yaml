# Quorum commit stays atomic in a partition: the majority aborts, and the minority waits for it.
sim: 1
scenario: figure_26_quorum_aborts
about: >-
  The partition is that of figure_25_three_phases_split. n1 is prepared to commit, but one of three
  is not a quorum. n2 and n3 form a quorum and prepare to abort. When the partition heals, n1 asks
  again and aborts too. See Raptis, Distributed Systems for Practitioners, figure 26.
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
  - {partition: [[n1], [n2, n3]], id: cut}
  - {wait: 3s}
  - {perform: [read y, read z], client: c2, result: [nil, nil]}
  - {perform: [read x], client: c2, result: fail}
  - {end: cut}
  - {wait: 1s}
  - {perform: [read x, read y, read z], client: c2, result: [nil, nil, nil]}
check:
  - strict-serializable
  - invariants
  - invariant: takeover-aborted
  - invariant: participant-blocked
expect: pass
seeds: 1..10
