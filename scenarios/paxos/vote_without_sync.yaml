# An acceptor that responds before syncing the accepted value can lose a chosen value.
sim: 1
scenario: vote_without_sync
about: >-
  The broken variant omits the rule that an acceptor records an accepted value in stable storage
  before it responds.
nodes: {count: 3, run: paxos, variant: vote_without_sync}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 10%, write: 90%, cas: 0%}}
time: {run: 8s, recover: 1s}
faults:
  - {every: 50ms..300ms, random: [crash], for: 20ms..100ms, max_down: minority}
check:
  - invariant: votes-are-remembered
expect: {violation: votes-are-remembered}
seeds: 1..50
