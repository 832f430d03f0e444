# A proposer that adopts an arbitrary accepted value can replace the chosen value with an older one.
sim: 1
scenario: any_accepted_value
about: >-
  The broken variant omits the rule that a proposer adopts the accepted proposal with the highest
  ballot.
nodes: {count: 5, run: paxos, variant: any_accepted_value, settings: {proposers: any}}
clients: {count: 5, timeout: 1s}
network: {latency: 1ms..20ms, loss: 10%}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 0%, write: 100%, cas: 0%}}
time: {run: 10s, recover: 1s}
faults:
  - {every: 50ms..300ms, random: [isolate, partition], for: 50ms..300ms, max_down: minority}
check:
  - invariant: chosen-value-is-stable
expect: {violation: chosen-value-is-stable}
seeds: 1..50
