# A controller whose cache lags behind its own writes creates the replicas twice.
sim: 1
scenario: no_expectations
nodes:
  - ids: [n1, n2, n3]
    run: kubernetes
    variant: no_expectations
    settings: {kind: replica_set}
  - {run: kubernetes.control, ids: [control1]}
clients: {count: 1, timeout: 3s}
time: {run: 3s, recover: 1s}
steps:
  - {wait: 1500ms}
  - {begin: write x = 1}
  - {until: {delivered: Create, from: control1}}
  - {hold: WatchResponse, nth: all, id: lag}  # the watch caches miss the new pods
  - {wait: 500ms}
  - {end: lag}
check: [invariants]
expect: {violation: no-surplus-pods}
seeds: 1..5
