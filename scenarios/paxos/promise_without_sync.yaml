# A promise that is sent before it is synced is lost in a crash and then broken.
sim: 1
scenario: promise_without_sync
about: >-
  The broken variant omits the rule that an acceptor records its promise in stable storage before it
  responds.
nodes: {count: 3, run: paxos, variant: promise_without_sync, settings: {proposers: any}}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 10%, write: 90%, cas: 0%}}
time: {run: 8s, recover: 1s}
faults:
  - {every: 10ms..100ms, random: [crash], for: 5ms..50ms, max_down: minority}
check:
  - invariant: promises-are-kept
  - invariant: ballots-are-unique
expect: {violation: ballots-are-unique}
seeds: 1..100
