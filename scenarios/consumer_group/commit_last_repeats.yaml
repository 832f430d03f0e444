# If a consumer crashes between writing output and committing, its successor repeats the output.
sim: 1
scenario: commit_last_repeats
about: >-
  This is at-least-once processing. See Raptis, Distributed Systems for Practitioners, section on
  Kafka.
nodes: {count: 2, run: consumer_group, settings: {commit: after}}
clients: {count: 1, timeout: 1s}
time: {run: 8s, recover: 4s}
steps:
  - {wait: 1s}
  - {begin: add x 3, client: c1}
  - {until: {failpoint: output_written, node: n1}}
  - {crash: n1}
  - {await: c1}
  - {wait: 2s}
  - {perform: read x, client: c1, result: [3, 3]}
check:
  - set
  - invariants
  - invariant: record-repeated
expect: {violation: set}
seeds: 1..10
