# The log is emptied before the snapshot has its final name.
# After https://github.com/pmcfadin/cqlite/issues/1392
sim: 1
nodes:
  - {name: db, command: [/usr/bin/python3, -S, -B, server.py], ready: {port: 7000}}
clients: {count: 1, timeout: 200ms, command: [./relay, "{db.address}"]}
workload: {kind: set, keys: 1, rate: 40/s, mix: {add: 100%, read: 0%}}
check: [set]
time: {run: 1s, recover: 1s}
disk: {sync: 3ms..9ms}
faults: [{every: 200ms..400ms, random: [kill, crash], for: 20ms..60ms}]
