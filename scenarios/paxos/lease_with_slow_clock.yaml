# A leader whose clock runs too slowly serves stale reads after its lease has expired.
sim: 1
scenario: lease_with_slow_clock
about: >-
  The protocol is unmodified, but the clock drift exceeds the assumed bound: n1 measures two seconds
  while four seconds pass. See Raptis, Distributed Systems for Practitioners, section on Paxos in
  real life.
nodes: {count: 3, run: paxos, settings: {lease: 4s}}
clients: {count: 2, timeout: 8s}
override:
  n1/random/leader_timeout/1: 4100ms
  n2/random/leader_timeout/1: 4500ms
  n3/random/leader_timeout/1: 4800ms
time: {run: 60s, recover: 2s}
steps:
  - {until: {role: leader, node: n1}}
  - {perform: write x = 1, client: c1, through: n1}
  - {clock: n1, drift: -500000ppm, id: slow}
  - {partition: [[n1, c1], [n2, n3, c2]], id: cut}
  - {until: {role: leader}}
  - {perform: write x = 2, client: c2}
  - {perform: read x, client: c1, through: n1, result: 1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..10
