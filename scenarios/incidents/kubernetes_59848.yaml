# A restarted kubelet reads an old state from a watch cache, and runs a pod that has moved.
sim: 1
scenario: kubernetes_59848
about: >-
  Kubernetes, 2018: "vulnerable to stale reads, violating critical pod safety guarantees". A kubelet
  listed its pods with resourceVersion=0, which an API server answers from its watch cache. That
  cache can be arbitrarily delayed. After a restart, the kubelet could therefore see a deleted pod
  of a StatefulSet, and run it while another node ran the pod of the same name. Here partitions
  delay the cache, and rolling updates move the pods.
  Reported as github.com/kubernetes/kubernetes/issues/59848.
nodes: {count: 3, run: kubernetes, variant: list_from_stale_cache}
clients: {count: 2, timeout: 2s}
workload: {kind: register, rate: 1/s, mix: {read: 0%, write: 100%, cas: 0%}}
time: {run: 10s, recover: 2s}
faults:
  - {every: 3s..5s, partition: [[api1], [api2, etcd]], for: 2500ms}
  - {every: 500ms..1s, crash: worker.any, for: 50ms}
check:
  - invariant: pod-runs-at-most-once
expect: {violation: pod-runs-at-most-once}
seeds: 1..50
