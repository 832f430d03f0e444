# MySQL with the defaults of InnoDB.
sim: 1
nodes:
  - name: db
    packages: [python3-pymysql]
    files:
      init.sql: |
        create user if not exists root@'%';
        grant all on *.* to root@'%';
    setup: [mysqld, --no-defaults, --initialize-insecure, --datadir=/data/db]
    command: [mysqld, --no-defaults, --datadir=/data/db, --socket=/tmp/s,
              --init-file=/data/init.sql]
    ready: {log: "mysqld: ready for connections"}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/mysql.py, db]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 36s, recover: 8s}
faults:
  - {at: 20s, kill: db, for: 1s}
  - {at: 28s, crash: db, disk: lose-unsynced, for: 1s}
check: [linearizable]
