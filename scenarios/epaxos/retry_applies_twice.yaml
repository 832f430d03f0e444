# A reply is lost. The retry gets a second instance, and overwrites a later write.
sim: 1
scenario: retry_applies_twice
nodes:
  count: 3
  run: epaxos
  variant: retry_applies_twice
  settings: {recovery_timeout: 200ms..200ms}
clients: {count: 2, timeout: 2s}
time: {run: 2s, recover: 2s}
steps:
  - {drop: ClientReply, to: c1}
  - {begin: write x = 1, client: c1}
  - {wait: 50ms}
  - {perform: read x, client: c2}
  - {perform: write x = 2, client: c2}
  - {await: c1}
  - {perform: read x, client: c2}
check: [linearizable, invariants]
expect: {violation: linearizable}
seeds: 1..5
