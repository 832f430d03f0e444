# Duelling proposers choose no value until the Accept messages of one proposer arrive in time.
sim: 1
scenario: dueling_proposers
about: >-
  An adversary drops no message, but delays each Accept until another ballot has been promised. No
  value is chosen while it continues (Fischer, Lynch and Paterson). Random timing is not
  adversarial, so the duel ends when the adversary stops. See Raptis, Distributed Systems for
  Practitioners, on FLP impossibility and duelling proposers.
nodes: {count: 3, run: paxos, settings: {proposers: any}}
clients: {count: 3, timeout: 10s}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {hold: Accept, id: adversary}
  - {begin: write x = 1, client: c1, through: n1}
  - {begin: write x = 2, client: c2, through: n2}
  - {until: {role: leader, node: n1}}
  - {until: {role: leader, node: n2}}
  - {until: {role: leader, node: n1}}
  - {until: {role: leader, node: n2}}
  - {until: {role: leader, node: n1}}
  - {until: {role: leader, node: n2}}
  - {end: adversary}
  - {await: c1}
  - {await: c2}
  - {perform: read x, client: c3, result: any}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
