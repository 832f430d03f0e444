# Without first-committer-wins, a write based on an old snapshot overwrites a later commit.
sim: 1
scenario: last_committer_wins
about: >-
  The broken variant omits the rule that only the first of two concurrent writers of a key may
  commit. The result is a lost update. See Raptis, Distributed Systems for Practitioners, on lost
  updates.
nodes: {count: 1, run: isolation, variant: last_committer_wins, settings: {isolation: snapshot}}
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
  - {await: c1, result: [100]}
  - {perform: [read x], client: c2, result: [105]}
check:
  - snapshot-isolation
expect: {violation: snapshot-isolation}
seeds: 1..10
