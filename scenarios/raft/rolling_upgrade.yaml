# A rolling upgrade to a version with more features causes only brief outages.
sim: 1
scenario: rolling_upgrade
about: >-
  The servers restart into the new version one by one. See Raptis, Distributed Systems for
  Practitioners, section on compatibility patterns.
nodes:
  count: 3
  run: raft
  versions:
    new: {settings: {pre_vote: on, pipeline: 4, snapshot_every: 20}}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 2}
time: {run: 10s, recover: 2s}
faults:
  - {at: 2s, crash: all, one_by_one: 2s, restart_as: new, for: 500ms}
check:
  - linearizable
  - invariants
  - available: {outage_at_most: 1500ms}
expect: pass
seeds: 1..10
