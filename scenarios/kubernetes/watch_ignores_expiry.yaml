# A kubelet resumes its watch on a restarted API server, and misses a pod.
sim: 1
scenario: watch_ignores_expiry
nodes: {count: 3, run: kubernetes, variant: watch_ignores_expiry, settings: {replicas: 1}}
clients: {count: 1, timeout: 3s}
time: {run: 3s, recover: 1s}
steps:
  - {wait: 1500ms}
  - {isolate: n1, id: cut}
  - {perform: write x = 1}
  - {wait: 100ms}  # x-0 is bound to n1
  - {crash: api.all, for: 10ms}
  - {wait: 100ms}
  - {end: cut}
check: [invariants]
expect: {violation: converges-to-spec}
seeds: 1..5
