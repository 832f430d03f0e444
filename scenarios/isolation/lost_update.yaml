# Read committed allows a lost update when two clients add to the same stock level.
sim: 1
scenario: lost_update
about: >-
  c1 adds 5 and c2 adds 10 to a stock of 100, and the result is 105. See Raptis, Distributed Systems
  for Practitioners, figure 12.
nodes: {count: 1, run: isolation, settings: {isolation: read_committed}}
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
  - cursor-stability
expect: {violation: cursor-stability}
seeds: 1..10
