# Replicas that keep the last write to arrive diverge when two writes arrive in different orders.
sim: 1
scenario: arrival_order_diverges
about: >-
  The broken variant omits the rule that a replica accepts only a greater tag. The two replicas
  diverge permanently, and the result of a read depends on which replica responds. See Raptis,
  Distributed Systems for Practitioners, figure 8, case (b).
nodes: {count: 3, run: abd, variant: older_replaces_newer, settings: {round_timeout: 10s}}
clients: {count: 4, timeout: 20s}
time: {run: 20s, recover: 1s}
steps:
  - {drop: all, to: n3, nth: all, id: away}
  - {hold: Update, to: n1, id: at_n1}
  - {hold: Update, to: n2, id: at_n2}
  - {begin: write x = 1, client: c1}
  - {until: {held: Update, from: c1, nth: 2}}
  - {begin: write x = 2, client: c2}
  - {until: {held: Update, from: c2, nth: 2}}
  - {deliver: Update, from: c2, to: n1}
  - {deliver: Update, from: c1, to: n1}
  - {deliver: Update, from: c1, to: n2}
  - {deliver: Update, from: c2, to: n2}
  - {await: c1}
  - {await: c2}
  - {end: away}
  - {end: at_n1}
  - {end: at_n2}
  - {hold: all, from: c3, to: n2}
  - {hold: all, from: c4, to: n1}
  - {perform: read x, client: c3, result: 1}
  - {perform: read x, client: c4, result: 2}
check:
  - invariants
expect: {violation: tags-are-monotonic}
seeds: 1..10
