# A server outside the last view that becomes leader lacks the writes of that view.
sim: 1
scenario: promote_non_member
about: >-
  The broken variant omits the rule that only a member of the last view can lead the next view. n3
  was isolated, and is now the only server that responds.
nodes: {count: 3, run: primary_backup, variant: promote_non_member}
clients: {count: 2, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {isolate: n3, id: cut}
  - {perform: write x = 2, client: c1, through: n1}
  - {crash: n1}
  - {crash: n2}
  - {end: cut}
  - {perform: read x, client: c2, through: n3, result: 1}
check:
  - linearizable
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
