# A client that caches a file while a write waits for another client is never invalidated.
sim: 1
scenario: cacheable_during_write
nodes: {count: 3, run: chubby, variant: cacheable_during_write}
clients: {count: 3, timeout: 3s}
time: {run: 2s, recover: 0s}
steps:
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {pause: c1, id: slow}
  - {begin: write x = 2, client: c2}
  - {wait: 50ms}
  - {perform: read x, client: c3, result: 1}
  - {end: slow}
  - {await: c2, result: ok}
  - {perform: read x, client: c3, result: 1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..5
