# memcached keeps no data over a restart, so its history is not checked.
sim: 1
nodes:
  - name: db
    packages: [memcached]
    command: [memcached, -v]
    ready: {port: 11211}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/cache.py, memcached, db, "11211"]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 11s, recover: 4s}
faults:
  - {at: 3s, kill: db, for: 1s}
  - {at: 7s, crash: db, disk: lose-unsynced, for: 1s}
check: [invariants]
