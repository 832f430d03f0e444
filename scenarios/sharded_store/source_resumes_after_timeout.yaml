# A source that resumes after a timeout accepts writes that the target never sees.
sim: 1
scenario: source_resumes_after_timeout
about: >-
  The hand-off is then a lease without a fence. The target receives the delayed Install and takes
  the range as it was before the timeout. The atomic slot migration of Valkey 9.1.0 and Redis 8.8.0
  has this window.
nodes: {count: 9, run: sharded_store, variant: source_resumes_after_timeout}
clients: {count: 2, timeout: 5s}
workload: {kind: register}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {hold: Install, id: late}
  - {operator: move, key: x, to: shard2, await: false}
  - {until: {held: Install}}
  - {hold: Copy, id: unreachable}
  - {begin: write x = 2, client: c1}
  - {wait: 1s}
  - {end: late}
  - {wait: 100ms}
  - {end: unreachable}
  - {await: operator}
  - {await: c1}
  - {perform: read x, client: c2}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..5
