# A write whose reply is lost is applied again, after the write of another client.
sim: 1
scenario: retry_applies_twice
nodes: {count: 3, run: chubby, variant: retry_applies_twice}
clients: {count: 2, timeout: 3s}
time: {run: 2s, recover: 0s}
steps:
  - {perform: read y, client: c1, result: nil}
  - {perform: read y, client: c2, result: nil}
  - {drop: Done, to: c1, nth: 1}
  - {begin: write x = 1, client: c1}
  - {wait: 50ms}
  - {perform: read x, client: c2, result: 1}
  - {perform: write x = 2, client: c2}
  - {await: c1, result: ok}
  - {perform: read x, client: c2, result: 1}
check:
  - linearizable
expect: {violation: LIN003}
seeds: 1..5
