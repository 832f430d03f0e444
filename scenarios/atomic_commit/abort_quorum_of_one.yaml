# With a commit quorum of all, isolated participants abort unless they are prepared to commit.
sim: 1
scenario: abort_quorum_of_one
about: >-
  A commit requires all three participants, so a single participant is an abort quorum even when all
  are isolated. The prepared participant waits. See Raptis, Distributed Systems for Practitioners,
  section on quorum-based commit.
nodes: {count: 3, run: atomic_commit, settings: {protocol: quorum, commit_quorum: all}}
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
  - {perform: [read y], client: c2, result: [nil]}
  - {perform: [read z], client: c2, result: [nil]}
  - {end: cut}
  - {wait: 1s}
  - {perform: [read x, read y, read z], client: c2, result: [nil, nil, nil]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
