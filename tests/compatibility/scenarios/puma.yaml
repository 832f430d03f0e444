# Puma with two workers, and an application that syncs a file for each register.
sim: 1
nodes:
  - name: db
    packages: [puma]
    command: [puma, --workers, "2", --bind, "tcp://0.0.0.0:8080", servers/store.ru]
    ready: {log: "Worker 1 .* booted"}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/web.py, "http://db:8080"]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 11s, recover: 4s}
faults:
  - {at: 3s, kill: db, for: 1s}
  - {at: 7s, crash: db, disk: lose-unsynced, for: 1s}
check: [linearizable]
