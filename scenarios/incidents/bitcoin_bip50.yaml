# Two versions disagree about whether a block is valid, and the chain splits.
sim: 1
scenario: bitcoin_bip50
about: >-
  Bitcoin, March 2013. Nodes before version 0.8 ran out of database locks on a valid block with
  unusually many inputs, and rejected it; version 0.8 accepted it. The split did not resolve until
  mining pools downgraded, and one large double spend succeeded. Here two of five miners reject a
  block with more than three payments, and a partition lets payments accumulate.
  Reported as BIP 50, "March 2013 Chain Fork Post-Mortem".
nodes:
  count: 5
  run: nakamoto
  versions: {old: {variant: reject_large_blocks, nodes: [n4, n5]}}
clients: {count: 4, timeout: 2s}
workload: {kind: set, keys: 1, rate: 10/s}
time: {run: 10s, recover: 2s}
faults:
  - {every: 2s..4s, random: [partition], for: 500ms..1s}
check:
  - invariant: chains-converge
expect: {violation: chains-converge}
seeds: 1..20
