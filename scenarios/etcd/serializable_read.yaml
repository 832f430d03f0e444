# A member that is cut off from the others serves stale "serializable" reads.
# Control: --set nodes.settings.reads=linearizable --set expect=pass
sim: 1
scenario: serializable_read
about: >-
  The model's counterpart of scenarios/real/etcd_serializable_read.yaml, which runs the real etcd.
  Only the nodes and the client program differ.
nodes:
  ids: [etcd1, etcd2, etcd3]
  run: etcd
  settings: {reads: serializable, endpoints: one}
clients:
  count: 3
workload: {kind: register, rate: 10/s, mix: {read: 80%, write: 20%, cas: 0%}}
time: {run: 8s, recover: 4s}
faults:
  - {at: 4s, partition: [[etcd1], [etcd2, etcd3]], for: 4s}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..10
