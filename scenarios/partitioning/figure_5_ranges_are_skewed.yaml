# Ranges with equally many letters do not have equally many surnames.
sim: 1
scenario: figure_5_ranges_are_skewed
about: >-
  Four servers divide the alphabet evenly, but few surnames begin with the letters T to Z. See
  Raptis, Distributed Systems for Practitioners, figure 5.
nodes:
  count: 4
  run: partitioning
  settings: {scheme: range, sample: surnames, share_max: 28%}
workload: {kind: register, keys: 20, rate: 50/s}
time: {run: 1s, recover: 1s}
check: [linearizable, invariants]
expect: {violation: balance}
