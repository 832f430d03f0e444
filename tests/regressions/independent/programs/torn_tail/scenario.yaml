# Recovery leaves an unfinished record in the log. A second recovery stops there, and loses later records.
# After https://github.com/amelielabs/amelie/issues/17
sim: 1
nodes:
  - {name: db, command: [./server], ready: {port: 7000}}
clients: {count: 1, timeout: 200ms, command: [./relay, "{db.address}"]}
workload: {kind: set, keys: 1, rate: 40/s, mix: {add: 100%, read: 0%}}
check: [set]
time: {run: 1s, recover: 1s}
disk: {sync: 1ms..5ms}
faults: [{every: 200ms..400ms, random: [kill], for: 20ms..60ms}]
