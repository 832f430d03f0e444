# The manifest is rewritten in place. After a kill during that, the server refuses to start.
# After https://github.com/els0r/goProbe/issues/60 and https://github.com/logcabin/logcabin/issues/221
sim: 1
nodes:
  - {name: db, command: [./server], ready: {port: 7000}}
clients: {count: 1, timeout: 200ms, command: [./relay, "{db.address}"]}
workload: {kind: set, keys: 1, rate: 40/s, mix: {add: 100%, read: 0%}}
check: [set]
time: {run: 1s, recover: 1s}
disk: {sync: 3ms..9ms}
faults: [{every: 200ms..400ms, random: [kill], for: 20ms..60ms}]
