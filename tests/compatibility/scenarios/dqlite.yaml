# Three nodes of the demo of dqlite, which replicates SQLite with Raft.
sim: 1
nodes:
  - name: db
    count: 3
    packages: [go-dqlite]
    command:
      - sh
      - -c
      - >-
        exec dqlite-demo -D /data -a {address}:8000 -d {address}:9000
        $([ {index} = 1 ] || echo -j {db1.address}:9000)
    ready: {port: 8000}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/web.py, "http://{db.address}:8000"]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 26s, recover: 10s}
faults:
  - {at: 6s, kill: db1, for: 1s}
  - {at: 16s, crash: db1, disk: lose-unsynced, for: 1s}
check: [linearizable]
