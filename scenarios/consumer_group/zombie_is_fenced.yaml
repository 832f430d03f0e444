# The coordinator rejects the transaction of a consumer that was replaced during a pause.
sim: 1
scenario: zombie_is_fenced
about: >-
  The commit carries the generation in which the record was fetched. See Raptis, Distributed Systems
  for Practitioners, section on Kafka.
nodes: {count: 2, run: consumer_group, settings: {commit: with_output}}
clients: {count: 1, timeout: 1s}
time: {run: 8s, recover: 4s}
steps:
  - {wait: 1s}
  - {begin: add x 3, client: c1}
  - {until: {failpoint: output_unwritten, node: n1}}
  - {pause: n1, for: 1500ms}
  - {await: c1}
  - {wait: 2s}
  - {perform: read x, client: c1, result: [3]}
check:
  - set
  - invariants
  - invariant: zombie-fenced
expect: pass
seeds: 1..10
