# A server on gRPC's C++ core, through Python, with SQLite in WAL mode.
sim: 1
nodes:
  - name: db
    packages: [python3-grpcio]
    command: [/usr/bin/python3, servers/grpc_store.py]
    ready: {port: 5000}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/grpc_store.py, db]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 11s, recover: 4s}
faults:
  - {at: 3s, kill: db, for: 1s}
  - {at: 7s, crash: db, disk: lose-unsynced, for: 1s}
check: [linearizable]
