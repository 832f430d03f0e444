# A reader that checks only its immediate predecessor takes a shared lock while a writer holds it.
sim: 1
scenario: reader_checks_only_predecessor
about: >-
  Same steps as readers_share_lock.
nodes: {count: 3, run: zookeeper, variant: reader_checks_only_predecessor}
clients: {count: 4, timeout: 10s}
workload: {kind: recipes}
time: {run: 15s, recover: 1s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {begin: share x, client: c2}
  - {wait: 200ms}
  - {begin: share x, client: c3}
  - {wait: 200ms}
  - {begin: acquire x, client: c4}
  - {wait: 200ms}
  - {perform: release x, client: c1}
  - {await: c2, result: 2}
  - {await: c3, result: 3}
  - {perform: release x, client: c3}
  - {perform: release x, client: c2}
  - {await: c4, result: 4}
check:
  - invariants
expect: {violation: exclusive-write-lock}
seeds: 1..10
