# SeaweedFS with a master, a volume server and a filer. The filer does not sync, so its history is not checked.
sim: 1
nodes:
  - name: db
    command: [weed, server, -dir=/data, "-ip={address}", -filer, -master.volumeSizeLimitMB=64]
    ready: {port: 8888}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/web.py, "http://db:8888/registers"]
workload: {kind: register, rate: 1/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 75s, recover: 4s}
faults:
  - {at: 25s, kill: db, for: 1s}
  - {at: 50s, crash: db, disk: lose-unsynced, for: 1s}
check: [invariants]
