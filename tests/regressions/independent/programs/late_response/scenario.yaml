# A proxy reuses a connection after a timeout, and takes the late response for that of the next request.
# After https://github.com/ledgetech/lua-resty-http/issues/138
sim: 1
nodes:
  - {name: db, command: [./server], ready: {port: 7000}}
  - {name: proxy, after: db, command: [./proxy, "{db.address}"], ready: {port: 7000}}
clients: {count: 1, timeout: 300ms, command: [./relay, "{proxy.address}"]}
workload: {kind: register, keys: 1, rate: 30/s, mix: {read: 50%, write: 50%}}
check: [linearizable]
time: {run: 1s, recover: 1s}
faults: [{every: 250ms..500ms, random: [pause], among: [db], for: 20ms..110ms}]
