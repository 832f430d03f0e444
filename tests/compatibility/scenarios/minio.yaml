# MinIO with one drive. It acknowledges a write after a rename, without syncing the folder (release 2025-01-20), so a power
# cut can undo the latest writes, and its history is not checked.
sim: 1
nodes:
  - name: db
    command: [minio, server, /data/drive]
    ready: {log: "API: "}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/s3.py, "db:9000"]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 11s, recover: 4s}
faults:
  - {at: 3s, kill: db, for: 1s}
  - {at: 7s, crash: db, disk: lose-unsynced, for: 1s}
check: [invariants]
