# Each subscription processes each message once and in order, under faults of all machines and of
# the network.
sim: 1
scenario: everything_at_once
nodes:
  count: 4
  run: messaging
  settings:
    require_order: on
    ordering: per_key
    subscriptions: 2
    dedup: [consumer, both]
    visibility_timeout: [500ms, 50ms]
    heartbeat: [0s, 20ms]
    requeue: [original, front, back]
    capacity: [1000, 10]
    error_correction: [off, on]
    disk_copies: [1, 2]
clients: {count: 3}
workload: {kind: counter, rate: 10/s, keys: 5}
time: {run: 8s, recover: 8s}
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - {at: 0s, corrupt: 2%, checksum: false, links: all, for: 8s}
  - every: 300ms..1s
    random: [partition, isolate, one_way, crash, kill, stall, pause, clock, slow, loss, duplicate]
    for: 100ms..1s
    max_down: all
check:
  - invariants
  - counter: {model: eventual}
expect: pass
seeds: 1..20
