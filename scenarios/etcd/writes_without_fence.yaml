# A holder whose lease has expired overwrites its successor's write.
sim: 1
scenario: writes_without_fence
about: >-
  The broken variant writes with a plain put, as a command under `etcdctl lock` does.
nodes: {count: 3, run: etcd, variant: writes_without_fence}
clients: {count: 2, timeout: 5s}
workload: {kind: lock}
time: {run: 10s, recover: 1s}
steps:
  - {perform: acquire x, client: c1, result: 2}
  - {pause: c1, id: stalled}
  - {perform: acquire x, client: c2, result: 3}
  - {perform: write x = 2, client: c2}
  - {end: stalled}
  - {perform: write x = 1, client: c1, result: any}
check: [mutex]
expect: {violation: MTX002}
seeds: 1..10
