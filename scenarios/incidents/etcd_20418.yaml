# A read that is confirmed by a response to an earlier heartbeat returns a stale value.
sim: 1
scenario: etcd_20418
about: >-
  etcd, 2025: linearizable reads returned stale values after process pauses. Before a leader serves
  a read, it confirms its leadership with the other servers. Delayed responses to an earlier
  confirmation request were counted for the new request, although another leader had been elected by
  then. Each request needs a unique identifier. Here both message delays and pauses trigger the bug.
  Reported as github.com/etcd-io/etcd/issues/20418.
nodes:
  count: 3
  run: raft
  variant: read_confirmed_by_stale_reply
  settings: {rpc_timeout: 1s}
clients: {count: 8, timeout: 150ms}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 60%, write: 40%, cas: 0%}}
time: {run: 20s, recover: 2s}
faults:
  - {every: 200ms..1s, random: [pause, slow], for: 100ms..1s, max_down: all}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..1000
