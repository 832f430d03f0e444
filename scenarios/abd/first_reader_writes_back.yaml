# With the write-back phase, no read returns an older value than an earlier read returned.
sim: 1
scenario: first_reader_writes_back
about: >-
  The first reader stores its value on a majority before it returns, so every later majority
  contains the new value. This prevents the anomalies of asynchronous replication and plain quorums.
  See Raptis, Distributed Systems for Practitioners, figures 11 and 60 and the section on quorums.
nodes: {count: 3, run: abd}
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
  - {perform: read x, client: c3, result: 2}
  - {end: stuck}
  - {await: c1}
check:
  - invariants
  - linearizable
expect: pass
seeds: 1..10
