# Valkey with I/O threads and a synced log.
sim: 1
nodes:
  - name: db
    command: [valkey-server, --protected-mode, "no", --appendonly, "yes", --appendfsync, always,
              --io-threads, "4"]
    ready: {log: Ready to accept}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/cache.py, valkey, db, "6379"]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 11s, recover: 4s}
faults:
  - {at: 3s, kill: db, for: 1s}
  - {at: 7s, crash: db, disk: lose-unsynced, for: 1s}
check: [linearizable]
