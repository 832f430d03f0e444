# A read-only participant releases its locks when it votes and does not need the outcome.
sim: 1
scenario: read_only_skips_phase_two
about: >-
  The second client would time out long before any node asked for the outcome of the first
  transaction.
nodes: {count: 3, run: two_phase_commit}
clients: {count: 2, timeout: 30ms, retries: false}
network: {latency: 1ms}
disk: {sync: 1ms}
workload: {kind: rw-register}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1, read y], client: c1, result: [nil]}
  - {perform: [write y = 2], client: c2}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
