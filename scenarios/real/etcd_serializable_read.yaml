# An etcd member that is cut off from the others serves stale "serializable" reads.
# Control: --set clients.command.5=quorum --set expect=pass
# Model: ../etcd/serializable_read.yaml
sim: 1
scenario: etcd_serializable_read
about: >-
  Unmodified etcd. A member answers a read with the option `serializable` from its own state,
  without asking a quorum, as its documentation says.
nodes:
  - name: etcd
    count: 3
    packages: [etcd-server, python3]
    command: [etcd]
    env:
      ETCD_NAME: "{name}"
      ETCD_LISTEN_CLIENT_URLS: "http://{address}:2379"
      ETCD_ADVERTISE_CLIENT_URLS: "http://{address}:2379"
      ETCD_LISTEN_PEER_URLS: "http://{address}:2380"
      ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://{address}:2380"
      ETCD_INITIAL_CLUSTER: "{etcd.each:{name}=http://{address}:2380}"
    ready: {log: ready to serve client requests}
    roles:
      leader: {log: "became leader at term ([0-9]+)"}
      follower: {log: "became follower at term ([0-9]+)"}
clients:
  count: 3
  command: [python3, -S, clients/etcd.py, "{etcd.address}", local]
workload: {kind: register, rate: 10/s, mix: {read: 80%, write: 20%, cas: 0%}}
time: {run: 8s, recover: 4s}
faults:
  - {at: 4s, partition: [[etcd1], [etcd2, etcd3]], for: 4s}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..10
