# A backup rejects a delayed update from a deposed leader.
sim: 1
scenario: late_update_is_refused
nodes: {count: 3, run: primary_backup, settings: {reads: any}}
clients: {count: 2, timeout: 2s}
time: {run: 10s, recover: 3s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {drop: Update, from: n1, to: n2, nth: all}
  - {hold: Update, from: n1, to: n3, id: late}
  - {begin: write x = 2, client: c1, through: n1}
  - {until: {held: Update}}
  - {crash: n1}
  - {until: {role: leader, node: n2}}
  - {wait: 200ms}
  - {end: late}
  - {wait: 50ms}
  - {perform: read x, client: c2, through: n3, result: 1}
check:
  - invariants
expect: pass
seeds: 1..10
