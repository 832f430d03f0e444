# While the network is slow, the followers of etcd retry their reads faster than PBFT can order
# commands. Waiting reads share one command, so the overload ends with its cause.
sim: 1
scenario: reads_recover_from_overload
nodes: {count: 4, run: etcd, settings: {consensus: pbft}}
clients: {count: 90, timeout: 1s}
network: {latency: 12ms}
disk: {sync: 6ms}
workload: {kind: register, rate: 100/s, mix: {read: 90%, write: 10%}}
time: {run: 6s, recover: 1s}
faults:
  - {at: 500ms, slow: 30ms, links: all, for: 1500ms}
check: [linearizable, invariants, {available: {served_within: 2s}}]
expect: pass
seeds: 1..2
