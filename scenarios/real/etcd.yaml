# Three etcd members stay linearizable and agree, under faults and an operator's commands.
sim: 1
scenario: etcd
about: >-
  Unmodified etcd with short timeouts. Each client reads, writes and swaps keys through one member's
  HTTP gateway. `sim fuzz` also draws transactions, watches, leases, new members and a single one.
settings:
  snapshot_count: 5..10000
  election_ms: ["250", "250", "600"]  # Below and above the fixed timeouts of etcd.
  pre_vote: ["true", "false"]
  watch: [events, events, progress]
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
      ETCD_HEARTBEAT_INTERVAL: "50"
      ETCD_ELECTION_TIMEOUT: "{settings.election_ms}"
      ETCD_PRE_VOTE: "{settings.pre_vote}"
      ETCD_SNAPSHOT_COUNT: "{settings.snapshot_count}"
      ETCD_EXPERIMENTAL_SNAPSHOT_CATCHUP_ENTRIES: "{settings.snapshot_count}"
      # Otherwise no member can be added until all have been connected for five seconds.
      ETCD_STRICT_RECONFIG_CHECK: "false"
    ready: {log: ready to serve client requests}
    roles:
      leader: {log: "became leader at term ([0-9]+)"}
      follower: {log: "became follower at term ([0-9]+)"}
    commands:
      compact: [python3, -S, clients/etcd.py, "{address}", compact]
      defragment: [python3, -S, clients/etcd.py, "{address}", defragment]
      move_leader: [python3, -S, clients/etcd.py, "{address}", move-leader]
      replace:
        command: [python3, -S, clients/etcd.py, "{address}", remove, "{etcd.addresses}"]
        rejoin:
          add: [python3, -S, clients/etcd.py, "{address}", add, "{etcd.addresses}"]
          env: {ETCD_INITIAL_CLUSTER_STATE: existing}
          promote: [python3, -S, clients/etcd.py, "{address}", promote, "{etcd.addresses}"]
    replicas: {state: [python3, -S, clients/etcd.py, "{address}", state], every: 5s, within: 30s}
clients:
  count: 5
  env: {MEMBERS: "{etcd.addresses}"}
  command: [python3, -S, clients/etcd.py, "{etcd.address}", "{settings.watch}"]
workload: {kind: register, rate: 10/s}
time: {run: 10s, recover: 1s}
faults:
  - {every: 500ms..2s, random: [partition, pause, crash, kill, clock], for: 200ms..800ms}
  - {every: 2s..4s, operate: any, command: compact}
check: [linearizable]
fuzz:
  workloads: {list-append: strict-serializable, watch: watch, lease: lease}
  count: {etcd: [1, 3, 3, 3]}
expect: pass
seeds: 1..10
