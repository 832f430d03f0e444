# Three etcd members stay linearizable under partitions, pauses, power cuts and clock faults.
sim: 1
scenario: etcd
about: >-
  Unmodified etcd. Each client reads, writes and swaps keys through one member's HTTP gateway.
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
clients: {count: 5, timeout: 2s, command: [python3, -S, clients/etcd.py, "{etcd.address}"]}
workload: {kind: register, rate: 10/s}
time: {run: 20s, recover: 20s}
faults:
  - {every: 2s..6s, random: [partition, pause, crash, kill, clock], for: 1s..4s}
check: [linearizable]
expect: pass
seeds: 1..10
