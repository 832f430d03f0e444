# If the coordinator crashes before it proposes a commit, its successor gets an abort chosen.
sim: 1
scenario: abort_if_nothing_chosen
about: >-
  All participants have voted yes, but only the coordinator knew that. See Raptis, Distributed
  Systems for Practitioners, section on distributed transactions via consensus.
nodes: {count: 4, run: atomic_commit, settings: {protocol: consensus}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {begin: [write x = 1, write y = 2, write z = 3], client: c1}
  - {until: {failpoint: all_voted_yes}}
  - {crash: c1}
  - {wait: 1s}
  - {perform: [read x, read y, read z], client: c2, result: [nil, nil, nil]}
check:
  - strict-serializable
  - invariants
  - invariant: takeover-aborted
expect: pass
seeds: 1..10
