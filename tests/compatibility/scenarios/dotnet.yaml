# An HTTP server on ASP.NET Core, with its default host.
# Prepare: dotnet build servers/kestrel --output servers/kestrel/out --disable-build-servers
sim: 1
nodes:
  - name: db
    command: [dotnet, servers/kestrel/out/kestrel.dll]
    ready: {log: Now listening}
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
