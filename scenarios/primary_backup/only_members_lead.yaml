# A server outside the last view cannot become leader, even if it is the only server running.
sim: 1
scenario: only_members_lead
about: >-
  Same steps as promote_non_member, with the correct protocol. No request succeeds until n2
  restarts.
nodes: {count: 3, run: primary_backup}
clients: {count: 2, timeout: 3s}
time: {run: 20s, recover: 3s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {isolate: n3, id: cut}
  - {perform: write x = 2, client: c1, through: n1}
  - {crash: n1}
  - {crash: n2, id: down2}
  - {end: cut}
  - {perform: read x, client: c2, result: fail}
  - {end: down2}
  - {perform: read x, client: c2, result: 2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
