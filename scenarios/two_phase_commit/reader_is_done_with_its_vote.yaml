# A participant that has only read gives back its locks when it votes, and needs no outcome.
sim: 1
scenario: reader_is_done_with_its_vote
about: >-
  The second client gives up long before anybody would ask what became of the first transaction.
nodes: {count: 3, run: two_phase_commit}
clients: {count: 2, timeout: 30ms, retries: false}
network: {latency: 1ms}
disk: {sync: 1ms}
workload: {kind: rw-register}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1, read y], client: c1, result: [nil]}
  - {perform: [write y = 2], client: c2}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
