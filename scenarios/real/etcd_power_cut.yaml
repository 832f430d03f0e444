# One etcd member loses power. etcd 3.4.16 loses an acknowledged write; 3.4.23 does not.
sim: 1
scenario: etcd_power_cut
about: >-
  Unmodified etcd. Before 3.4.21 and 3.5.5, a single member could answer a client before its
  write-ahead log was synced (etcd issue 14370). To see the bug, put such a version first in PATH.
nodes:
  - name: etcd
    packages: [etcd-server, python3]
    command: [etcd]
    env:
      ETCD_LISTEN_CLIENT_URLS: "http://{address}:2379"
      ETCD_ADVERTISE_CLIENT_URLS: "http://{address}:2379"
    ready: {log: ready to serve client requests}
clients: {count: 3, timeout: 2s, command: [python3, -S, clients/etcd.py, "{etcd.address}"]}
disk: {sync: 2ms..8ms}
workload: {kind: register, rate: 100/s, keys: 20, mix: {write: 100%}}
time: {run: 1501ms, recover: 8s}
faults:
  - {at: 1500ms, crash: etcd, disk: lose-unsynced}
check: [linearizable]
expect: pass
seeds: 1..20
