# After five ballots without a choice, the sixth depends on its quorum: here it picks value 3.
sim: 1
scenario: figure_30_yellow
about: >-
  Each ballot gets promises from a different three of five servers, and only its proposer accepts
  its value. Ballots 4 and 5 must adopt values 1 and 2. In the sixth, n1 queries n1, n2 and n3 and
  adopts the value of the highest ballot that they report. See Raptis, Distributed Systems for
  Practitioners, figure 30.
nodes:
  count: 5
  run: paxos
  settings:
    {proposers: any, leader_timeout: 1h, heartbeat: 1h, round_timeout: 1m, backoff: 10s}
clients: {count: 6, timeout: 5m}
time: {run: 10m, recover: 0s}
steps:
  - {perform: write x = 0, client: c6, through: n5}
  - {drop: Accept, nth: all, id: lost}
  - {partition: [[n1, n2, n3], [n4, n5]], id: cut1}
  - {begin: cas x 0 -> 1, client: c1, through: n1}
  - {until: {failpoint: vote_unsynced, node: n1}}
  - {wait: 100ms}
  - {end: cut1}
  - {partition: [[n2, n3, n4], [n1, n5]], id: cut2}
  - {begin: cas x 0 -> 2, client: c2, through: n2}
  - {until: {failpoint: vote_unsynced, node: n2}}
  - {wait: 100ms}
  - {end: cut2}
  - {partition: [[n3, n4, n5], [n1, n2]], id: cut3}
  - {begin: cas x 0 -> 3, client: c3, through: n3}
  - {until: {failpoint: vote_unsynced, node: n3}}
  - {wait: 100ms}
  - {end: cut3}
  - {partition: [[n1, n4, n5], [n2, n3]], id: cut4}
  - {begin: cas x 0 -> 4, client: c4, through: n4}
  - {until: {failpoint: vote_unsynced, node: n4}}
  - {wait: 100ms}
  - {end: cut4}
  - {partition: [[n1, n2, n5], [n3, n4]], id: cut5}
  - {begin: cas x 0 -> 5, client: c5, through: n5}
  - {until: {failpoint: vote_unsynced, node: n5}}
  - {wait: 100ms}
  - {end: cut5}
  - {end: lost}
  - {isolate: n4}
  - {isolate: n5}
  - {perform: read x, client: c6, through: n1, result: 3}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
