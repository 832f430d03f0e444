# With five replicas, quorums of 2f + 1 = 3 need not share a correct replica.
sim: 1
scenario: celo_253
about: >-
  Celo, 2019: "Change quorum size to account for validator set sizes that is not exactly 3f+1".
  In Celo's Istanbul consensus, which derives from PBFT, two quorums of such a validator set could
  overlap in fewer than f + 1 nodes, and agree on different blocks. Here one of five replicas is
  Byzantine from time to time, and the quorum is 2f + 1.
  Reported as github.com/celo-org/celo-blockchain/issues/253.
nodes: {count: 5, run: pbft, variant: quorum_of_2f_plus_1}
clients: {count: 2}
workload: {kind: register, rate: 10/s}
time: {run: 5s, recover: 1s}
faults:
  - {every: 1s..2s, random: [byzantine], among: [n1], for: 200ms..1s}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..50
