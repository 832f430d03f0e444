# Tarantool with a synced log.
sim: 1
nodes:
  - name: db
    packages: [tarantool]
    files:
      init.lua: |
        box.cfg({listen = 3301, wal_mode = 'fsync'})
        local space = box.schema.space.create('r', {if_not_exists = true})
        space:create_index('k', {parts = {1, 'string'}, if_not_exists = true})
        require('console').listen('0.0.0.0:3302')
    command: [tarantool, init.lua]
    ready: {port: 3302}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/tarantool_console.py, db]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 11s, recover: 4s}
faults:
  - {at: 3s, kill: db, for: 1s}
  - {at: 7s, crash: db, disk: lose-unsynced, for: 1s}
check: [linearizable]
