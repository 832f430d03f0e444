# An acceptor that ignores its promise lets an old proposer overwrite a value chosen later.
sim: 1
scenario: break_promises
about: >-
  The broken variant omits rule P1a of Paxos Made Simple: "an acceptor can accept a proposal
  numbered n iff it has not responded to a prepare request having a number greater than n".
nodes: {count: 3, run: paxos, variant: break_promises, settings: {proposers: any}}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1}
time: {run: 3s, recover: 1s}
check:
  - invariant: promises-are-kept
expect: {violation: promises-are-kept}
seeds: 1..5
