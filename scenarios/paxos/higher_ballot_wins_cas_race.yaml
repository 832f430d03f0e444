# In a race of two compare-and-sets, the higher ballot wins, and both clients learn the result.
sim: 1
scenario: higher_ballot_wins_cas_race
about: >-
  The register acts as a lock, where 0 means free. Both clients read 0 through different servers,
  and each tries to replace 0 with its own number. The proposal of n1 is delayed, so n2 does not see
  it. See Raptis, Distributed Systems for Practitioners, figure 62, and on distributed locks as
  consensus.
nodes: {count: 3, run: paxos, settings: {proposers: any, leader_timeout: 1h}}
clients: {count: 3, timeout: 5s}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 0, client: c3}
  - {perform: read x, client: c1, through: n1, result: 0}
  - {perform: read x, client: c2, through: n2, result: 0}
  - {hold: Accept, from: n1, id: late}
  - {begin: cas x 0 -> 1, client: c1, through: n1}
  - {until: {held: Accept, from: n1, nth: 2}}
  - {wait: 20ms}
  - {drop: Prepare, from: n2, to: n1, nth: all, id: unheard}
  - {perform: cas x 0 -> 2, client: c2, through: n2}
  - {end: late}
  - {end: unheard}
  - {await: c1, result: {fail: not the expected value}}
  - {perform: read x, client: c3, result: 2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
