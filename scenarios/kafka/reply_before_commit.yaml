# A controller that confirms an uncommitted change of the in-sync set loses acknowledged records.
sim: 1
scenario: reply_before_commit
about: >-
  Same steps as controller_failover. n1 believes that n3 has left the in-sync set, and acknowledges
  the second record. The next controller knows nothing of the change and elects n3.
nodes: {count: 3, run: kafka, variant: reply_before_commit, settings: {partitions: 1}}
clients: {count: 2, timeout: 3s}
time: {run: 10s, recover: 3s}
steps:
  - {perform: send x 1, client: c1, through: n1}
  - {hold: AlterPartition, id: request}
  - {drop: Fetched, to: n3, nth: all}
  - {begin: send x 2, client: c1, through: n1}
  - {until: {held: AlterPartition}}
  - {drop: AppendEntries, nth: all, id: unreplicated}
  - {end: request}
  - {wait: 30ms}
  - {crash: controller.leader}
  - {crash: n1}
  - {crash: n2}
  - {end: unreplicated}
  - {until: {role: leader, node: n3}}
  - {await: c1, result: any}
  - {perform: send x 3, client: c2}
  - {perform: poll x, client: c2, result: any}
check:
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
