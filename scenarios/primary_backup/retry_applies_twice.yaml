# Without deduplication, a write that is retried after a lost response undoes a later write.
sim: 1
scenario: retry_applies_twice
about: >-
  The broken variant omits the rule that servers remember the last command of each client.
nodes: {count: 3, run: primary_backup, variant: retry_applies_twice}
clients: {count: 3, timeout: 3s}
time: {run: 10s, recover: 2s}
steps:
  - {perform: write x = 0, client: c2, through: n1}
  - {drop: ClientReply, to: c1, id: lost}
  - {begin: write x = 1, client: c1, through: n1}
  - {until: {sent: ClientReply, to: c1}}
  - {perform: read x, client: c3, through: n1, result: 1}
  - {perform: write x = 2, client: c2, through: n1}
  - {await: c1}
  - {perform: read x, client: c3, result: 1}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..10
