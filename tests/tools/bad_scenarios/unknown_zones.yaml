sim: 1
nodes: {count: 3, run: raft, zones: [east, west]}
network: {between_zones: [{zones: [east, north], latency: 5ms}]}
faults:
  - {at: 1s, crash: {zone: est}}
  - {at: 1s, pause: {rack: any}}
  - {at: 1s, partition: [{zone: east}, [{zone: west}, n1]]}
  - {every: 1s, random: [crash], among: racks}
