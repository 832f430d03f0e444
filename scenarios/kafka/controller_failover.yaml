# The active controller fails while it changes the in-sync set, and no acknowledged record is lost.
sim: 1
scenario: controller_failover
about: >-
  n1 asks to remove the lagging n3 from the in-sync set. The active controller crashes before the
  other controllers have the change, and so do n1 and n2. The next controller fences both and elects
  n3. That is safe, because n1 never had a response and did not acknowledge the second record. The
  variant reply_before_commit fails this scenario.
nodes: {count: 3, run: kafka, settings: {partitions: 1}}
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
  - kafka
  - invariants
  - invariant: controller-changed
expect: pass
seeds: 1..10
