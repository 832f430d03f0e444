# A coordinator that loads its log only up to the high watermark forgets the latest commit.
sim: 1
scenario: load_to_watermark
about: >-
  Same steps as coordinator_failover. A follower learns the high watermark with its next fetch, so
  the new coordinator's lags behind.
nodes:
  count: 2
  run: consumer_group
  variant: load_to_watermark
  settings: {commit: before}
clients: {count: 1, timeout: 2s}
time: {run: 8s, recover: 4s}
steps:
  - {wait: 1s}
  - {begin: add x 3, client: c1}
  - {until: {failpoint: output_written, node: n1}}
  - {crash: group.coordinator}
  - {crash: n1}
  - {await: c1}
  - {wait: 4s}
  - {perform: read x, client: c1, result: any}
check:
  - invariants
expect: {violation: at-most-once}
seeds: 1..10
