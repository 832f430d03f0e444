# A retried write that is applied twice restores a value that had been overwritten.
sim: 1
scenario: retry_applies_twice
about: >-
  The broken variant omits the rule that the state machine remembers the last serial number of each
  session (Ongaro's dissertation, section 6.3). A response is lost and the client retries, which
  undoes another client's write in between.
nodes: {count: 3, run: raft, variant: retry_applies_twice}
clients: {count: 5, timeout: 3s}
network: {loss: 15%}
workload: {kind: register, rate: 12/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 20s, recover: 2s}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..20
