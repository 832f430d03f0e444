# Without the write-back phase, a read can return a value that the next read misses.
sim: 1
scenario: new_old_inversion
about: >-
  The broken variant omits the rule that a reader writes its value back to a majority before it
  returns. The steps reproduce the textbook anomaly with ABD's majority quorums. See Raptis,
  Distributed Systems for Practitioners, figure 60.
nodes: {count: 3, run: abd, variant: read_without_write_back}
clients: {count: 3, timeout: 20s}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 1s}
  - {hold: Update, from: c1, id: stuck}
  - {begin: write x = 2, client: c1}
  - {deliver: Update, from: c1, to: n1}
  - {hold: Query, from: c2, to: n3}
  - {hold: Query, from: c3, to: n1}
  - {perform: read x, client: c2, result: 2}
  - {perform: read x, client: c3, result: 1}
  - {end: stuck}
  - {await: c1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..10
