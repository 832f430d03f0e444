# A reply that arrives after its own invalidation puts the old contents into the cache.
sim: 1
scenario: overtaken_reply_is_cached
nodes: {count: 3, run: chubby, variant: overtaken_reply_is_cached}
clients: {count: 2, timeout: 3s}
time: {run: 2s, recover: 0s}
steps:
  - {perform: write x = 1, client: c2}
  - {perform: read y, client: c1, result: nil}
  - {hold: FileData, to: c1, nth: 1}
  - {begin: read x, client: c1}
  - {until: {held: FileData}}
  - {perform: write x = 2, client: c2}
  - {deliver: FileData, to: c1}
  - {await: c1, result: 1}
  - {perform: read x, client: c1, result: 1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..5
