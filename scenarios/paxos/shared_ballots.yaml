# Two proposers that use the same ballot number both get promises, and two values can be chosen.
sim: 1
scenario: shared_ballots
about: >-
  The broken variant omits the rule that different proposers draw their ballot numbers from disjoint
  sets. See Raptis, Distributed Systems for Practitioners, section on the Paxos algorithm.
nodes: {count: 3, run: paxos, variant: shared_ballots, settings: {proposers: any}}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1}
time: {run: 5s, recover: 1s}
check:
  - invariant: ballots-are-unique
expect: {violation: ballots-are-unique}
seeds: 1..20
