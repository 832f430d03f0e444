# A leader that cannot get an unresponsive backup removed acknowledges no writes, and loses none.
sim: 1
scenario: leader_waits_for_backup_removal
about: >-
  Same steps as skip_unresponsive_backup, with the correct protocol.
nodes: {count: 3, run: primary_backup}
clients: {count: 2, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {isolate: n3, id: cut}
  - {drop: Propose, from: n1, nth: all}
  - {perform: write x = 2, client: c1, through: n1, result: info}
  - {crash: n1}
  - {crash: n2}
  - {end: cut}
  - {perform: read x, client: c2, through: n3, result: 1}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
