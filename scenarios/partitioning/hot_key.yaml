# No placement spreads the load of a single key.
sim: 1
scenario: hot_key
about: >-
  The keys are balanced, but one of them receives 90% of the requests.
nodes:
  count: 4
  run: partitioning
  settings: {scheme: slots}
workload: {kind: register, keys: 20, rate: 100/s, distribution: hotspot}
time: {run: 1s, recover: 1s}
check: [linearizable, invariants]
expect: pass
