# HAProxy with a master, two threads and health checks, in front of memcached.
sim: 1
nodes:
  - {name: cache, command: [memcached], ready: {port: 11211}}
  - name: db
    packages: [haproxy, memcached]
    files:
      haproxy.cfg: |
        global
          nbthread 2
        listen cache
          bind :7000
          timeout connect 1s
          timeout client 9s
          timeout server 9s
          server one cache:11211 check
    after: cache
    command: [haproxy, -W, -db, -f, haproxy.cfg]
    ready: {port: 7000}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/cache.py, memcached, db, "7000"]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 11s, recover: 4s}
faults:
  - {at: 3s, kill: db, for: 1s}
  - {at: 7s, crash: db, disk: lose-unsynced, for: 1s}
check: [linearizable]
