sim: 1
nodes: {count: 5, run: raft}
network: {in_flight: dropped}
workload: {kind: lin-kv}
faults:
  - {at: 4s, crash: n5, disk: lose_unsynced}
  - {at: 4s, pause: n5, clocks: freezes}
  - {every: 5s, random: [partitions, upgrade, random], max_down: majority}
  - {at: 4s, slow: {kind: normal, mean: 3ms}, links: some}
