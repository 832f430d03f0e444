# A single anti-entropy exchange repairs both the initiator and the responder.
sim: 1
scenario: anti_entropy_repairs_both_sides
about: >-
  Each of two replicas has a write that the other missed. Only the exchanges that n1 initiates get
  through, and all requests from n2 are dropped.
nodes:
  count: 2
  run: lww_quorum
  settings: {order: siblings, n: 2, r: 1, w: 1, handoff: 0s, read_repair: none}
clients: {count: 2, timeout: 5s}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {drop: AskHashes, from: n2, nth: all}
  - {drop: Keep, nth: all}
  - {drop: Fetch, from: n1, to: n2, nth: all}
  - {drop: Fetch, from: n2, to: n1, nth: all}
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: write y = 2, client: c2, through: n2}
  - {wait: 3s}
  - {perform: read y, client: c1, through: n1, result: 2}
  - {perform: read x, client: c2, through: n2, result: 1}
check:
  - invariants
expect: pass
seeds: 1..10
