# MongoDB as a single server, with journaled writes.
sim: 1
nodes:
  - name: db
    packages: [python3-pymongo]
    setup: [mkdir, db]
    command: [mongod, --dbpath, /data/db, --bind_ip_all]
    ready: {log: Waiting for connections}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/mongodb.py, db]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 11s, recover: 4s}
faults:
  - {at: 3s, kill: db, for: 1s}
  - {at: 7s, crash: db, disk: lose-unsynced, for: 1s}
check: [linearizable]
