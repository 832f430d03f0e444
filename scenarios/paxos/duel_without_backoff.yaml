# Without randomized backoff, two proposers keep preempting each other and no request succeeds.
sim: 1
scenario: duel_without_backoff
about: >-
  The broken variant omits the rule that a preempted proposer waits for a random time. All messages
  have the same latency, so no other randomness can end the livelock. See Raptis, Distributed
  Systems for Practitioners, on duelling proposers.
nodes: {count: 3, run: paxos, variant: duel_without_backoff, settings: {proposers: any}}
clients: {count: 3, timeout: 1s}
network: {latency: 10ms}
disk: {sync: 1ms}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 0%, write: 100%, cas: 0%}}
time: {run: 10s, recover: 1s}
check:
  - available: {at_least: 50%}
expect: {violation: AVL001}
seeds: 1..10
