# A client that is cut off stops using its cache before the master stops waiting for it.
sim: 1
scenario: jeopardy_blocks_reads
nodes: {count: 3, run: chubby}
clients: {count: 2, timeout: 2s}
time: {run: 5s, recover: 0s}
steps:
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {isolate: c1}
  - {perform: write x = 2, client: c2}
  - {perform: read x, client: c1, result: {fail: timeout}}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..5
