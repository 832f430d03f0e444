# The last record of a segment is acknowledged after a sync of the next segment.
# After https://github.com/yugabyte/yugabyte-db/issues/3490
sim: 1
nodes:
  - {name: db, command: [./server], ready: {port: 7000}}
clients: {count: 1, timeout: 200ms, command: [./relay, "{db.address}"]}
workload: {kind: set, keys: 1, rate: 40/s, mix: {add: 100%, read: 0%}}
check: [set]
time: {run: 1s, recover: 1s}
faults: [{every: 400ms..900ms, random: [crash], for: 20ms..60ms}]
