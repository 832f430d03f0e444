# A local read can return a write that is still waiting for the backups and is then lost.
sim: 1
scenario: local_read_sees_lost_write
about: >-
  The protocol is unmodified: with `reads: any`, a server returns its local state, acknowledged
  or not. Tarantool behaves the same way: other clients see a row that is waiting for its quorum and
  is later rolled back.
nodes: {count: 3, run: primary_backup, settings: {reads: any}}
clients: {count: 3, timeout: 2s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {drop: Update, from: n1, nth: all}
  - {begin: write x = 2, client: c1, through: n1}
  - {until: {failpoint: awaiting_acks, node: n1}}
  - {perform: read x, client: c2, through: n1, result: 2}
  - {crash: n1, disk: lose-unsynced}
  - {await: c1, result: info}
  - {perform: read x, client: c3, through: n2, result: 1}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..10
