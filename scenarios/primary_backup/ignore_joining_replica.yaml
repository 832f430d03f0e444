# A leader that does not yet wait for a newly added backup can lose an acknowledged write.
sim: 1
scenario: ignore_joining_replica
about: >-
  The broken variant omits the rule that a leader waits for a new backup as soon as it requests the
  backup's addition to the view. n3 lacks the last write and becomes leader after the other servers
  crash.
nodes: {count: 3, run: primary_backup, variant: ignore_joining_replica}
clients: {count: 2, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {isolate: n3, id: cut}
  - {perform: write x = 2, client: c1, through: n1}
  - {hold: View, to: n1}
  - {hold: View, to: n2}
  - {end: cut}
  - {until: {sent: Propose, from: n1}}
  - {wait: 350ms}
  - {drop: Update, to: n3, nth: all}
  - {perform: write x = 3, client: c1, through: n1}
  - {crash: n1}
  - {crash: n2}
  - {perform: read x, client: c2, through: n3, result: 2}
check:
  - linearizable
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
