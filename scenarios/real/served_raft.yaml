# Ordeal's own Raft, served on TCP and files, stays linearizable under partitions and power cuts.
sim: 1
scenario: served_raft
about: >-
  The nodes are `sim serve` and the clients `sim client`, as unmodified programs. This tests the
  runtime below the protocol: its connections, its framing and its use of fsync.
nodes:
  - name: server
    count: 3
    command: ["{sim}", serve, raft.yaml, --node, "n{index}", --peers, peers, --data, state,
              --listen, "{address}:7000", --insecure]
    files:
      raft.yaml: |
        sim: 1
        nodes: {count: 3, run: raft, settings: {snapshot_every: 30}}
      peers: "{server.lines:n{index} {address}:7000}"
    ready: {log: is listening}
    roles:
      leader: {log: "became leader, term ([0-9]+)"}
      follower: {log: "became follower, term ([0-9]+)"}
clients:
  count: 4
  timeout: 2s
  command:
    - sh
    - -c
    - >-
      echo 'sim: 1' >raft.yaml; echo 'nodes: {count: 3, run: raft}' >>raft.yaml;
      export XDG_STATE_HOME="$PWD"; echo "$1" >peers;
      exec "$0" client raft.yaml --peers peers --node {name}
    - "{sim}"
    - "{server.lines:n{index} {address}:7000}"
workload: {kind: register, rate: 10/s}
time: {run: 15s, recover: 12s}
faults:
  - {every: 1s..3s, random: [partition, pause, crash, kill, shutdown], for: 500ms..2s}
  - {at: 7s, crash: all, disk: lose-unsynced, for: 500ms}
check: [linearizable]
expect: pass
seeds: 1..10
