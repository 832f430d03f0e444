# Under snapshot isolation, the second of two concurrent writers of a key is aborted.
sim: 1
scenario: first_committer_wins
about: >-
  The first-committer-wins rule prevents a lost update without locks. See Raptis, Distributed
  Systems for Practitioners, on lost updates and the section on MVCC.
nodes: {count: 1, run: isolation, settings: {isolation: snapshot}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 1s}
steps:
  - {wait: 1s}
  - {perform: [write x = 100]}
  - {hold: Write, from: c1, id: late}
  - {begin: [read x, write x = 105], client: c1}
  - {until: {held: Write, from: c1}}
  - {perform: [read x, write x = 110], client: c2, result: [100]}
  - {end: late}
  - {await: c1, result: {fail: 'aborted: conflict'}}
  - {perform: [read x], client: c2, result: [110]}
check:
  - strong-snapshot-isolation
  - invariants
expect: pass
seeds: 1..10
