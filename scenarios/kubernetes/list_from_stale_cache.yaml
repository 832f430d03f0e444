# A restarted kubelet lists from a stale watch cache, and runs a pod that has moved.
sim: 1
scenario: list_from_stale_cache
nodes: {count: 3, run: kubernetes, variant: list_from_stale_cache, settings: {replicas: 1}}
clients: {count: 1, timeout: 3s}
time: {run: 5s, recover: 1s}
steps:
  - {wait: 1500ms}  # all nodes register
  - {perform: write x = 1}
  - {operator: rollout_status, name: x}
  - {partition: [[api1], [api2, etcd]]}  # the cache of api1 keeps x-0 on n1
  - {wait: 1s}  # failed writes move all components to api2
  - {perform: write x = 2}  # a rolling update moves x-0 to n2
  - {operator: rollout_status, name: x}
  - {crash: n1, for: 10ms}  # n1 connects to api1 again
  - {wait: 100ms}
check: [{invariant: pod-runs-at-most-once}]
expect: {violation: pod-runs-at-most-once}
seeds: 1..5
