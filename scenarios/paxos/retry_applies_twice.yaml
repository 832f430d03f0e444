# A retried command that is chosen and applied twice undoes the writes in between.
sim: 1
scenario: retry_applies_twice
about: >-
  The broken variant omits the rule that a server remembers the last command of each client.
nodes: {count: 3, run: paxos, variant: retry_applies_twice, settings: {proposers: any}}
clients: {count: 5, timeout: 3s}
network: {loss: 15%}
workload: {kind: register, rate: 12/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 20s, recover: 2s}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..20
