# A request counts as a duplicate although its first attempt could not be stored.
# After https://github.com/apache/pulsar/issues/5218
sim: 1
nodes:
  - {name: db, command: [/usr/bin/python3, -S, -B, server.py], ready: {port: 7000}}
clients: {count: 1, timeout: 200ms, command: [./relay, "{db.address}"]}
workload: {kind: set, keys: 1, rate: 40/s, mix: {add: 100%, read: 0%}}
check: [set]
time: {run: 1s, recover: 1s}
faults: [{every: 200ms..500ms, random: [disk_full], for: 20ms..50ms}]
