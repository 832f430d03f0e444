# InfluxDB 1. Each element of the set is a point.
sim: 1
nodes:
  - name: db
    packages: [influxdb]
    env:
      INFLUXDB_META_DIR: /data/meta
      INFLUXDB_DATA_DIR: /data/data
      INFLUXDB_DATA_WAL_DIR: /data/wal
      INFLUXDB_MONITOR_STORE_ENABLED: "false"
    command: [influxd]
    ready: {log: Listening for signals}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/influx.py, "db:8086"]
workload: {kind: set, keys: 1, rate: 1/s, mix: {add: 80%, read: 20%}}
time: {run: 42s, recover: 4s}
faults:
  - {at: 3s, kill: db, for: 1s}
  - {at: 38s, crash: db, disk: lose-unsynced, for: 1s}
check: [set]
