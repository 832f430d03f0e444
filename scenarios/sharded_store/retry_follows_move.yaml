# A retry that is redirected to the new owner takes effect twice.
sim: 1
scenario: retry_follows_move
about: >-
  The reply to an append is lost, and the range moves. Only the old owner has the client's session,
  so it must recognize the retry before it checks the owner. MongoDB instead moves the records of
  retryable writes with the chunk.
nodes: {count: 3, run: sharded_store, variant: retry_follows_move}
clients: {count: 2, timeout: 5s}
workload: {kind: list-append}
time: {run: 5s, recover: 1s}
steps:
  - {perform: [append x 1], client: c1}
  - {drop: Executed, nth: all, id: lost}
  - {begin: [append x 2], client: c1}
  - {until: {sent: Executed}}
  - {operator: move, key: x, to: shard2}
  - {end: lost}
  - {await: c1}
  - {perform: [read x], client: c2}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..5
