# A client whose clock stops overestimates its lease, and reads stale contents from its cache.
sim: 1
scenario: stopped_clock_reads_stale
about: >-
  This is the correct protocol outside its fault model.
nodes: {count: 3, run: chubby}
clients: {count: 2, timeout: 3s}
time: {run: 3s, recover: 0s}
steps:
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {hold: Lease, to: c1, nth: all}
  - {pause: c1, clocks: freeze, id: suspended}
  - {perform: write x = 2, client: c2}
  - {end: suspended}
  - {perform: read x, client: c1, result: 1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..5
