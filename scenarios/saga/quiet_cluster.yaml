# Orders run without faults. Each service rejects a tenth of its steps.
sim: 1
scenario: quiet_cluster
nodes:
  ids: [stock, payment, shipping]
  run: saga
clients: {count: 3}
workload: {kind: counter, rate: 10/s, keys: 2}
time: {run: 3s, recover: 1s}
check: [invariants, {invariant: saga-completed}, {invariant: step-compensated}]
expect: pass
seeds: 1..5
