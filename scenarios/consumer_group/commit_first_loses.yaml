# A consumer that commits an offset and crashes before processing the record loses the record.
sim: 1
scenario: commit_first_loses
about: >-
  The protocol is unmodified. This is at-most-once processing. See Raptis, Distributed Systems for
  Practitioners, section on Kafka.
nodes: {count: 2, run: consumer_group, settings: {commit: before}}
clients: {count: 1, timeout: 1s}
time: {run: 8s, recover: 4s}
steps:
  - {wait: 1s}
  - {begin: add x 3, client: c1}
  - {until: {failpoint: output_unwritten, node: n1}}
  - {crash: n1}
  - {await: c1}
  - {wait: 2s}
  - {perform: read x, client: c1, result: []}
check:
  - set
  - invariants
  - invariant: record-skipped
expect: {violation: set}
seeds: 1..10
