# A node that votes before syncing its vote can vote twice in a term, which elects two leaders.
sim: 1
scenario: vote_without_sync
about: >-
  The broken variant omits the rule that currentTerm and votedFor are in stable storage before a
  RequestVote is answered (Raft paper, figure 2). A voter that crashes right after it responds
  forgets its vote.
nodes: {count: 3, run: raft, variant: vote_without_sync}
clients: {count: 2, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1}
time: {run: 8s, recover: 1s}
faults:
  - {every: 10ms..100ms, random: [crash], for: 10ms..100ms, max_down: minority}
check:
  - invariant: election-safety
expect: {violation: election-safety}
seeds: 1..100
