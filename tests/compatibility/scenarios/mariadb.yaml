# MariaDB with the defaults of InnoDB.
sim: 1
nodes:
  - name: db
    packages: [mariadb-server, python3-pymysql]
    setup: [mariadb-install-db, --no-defaults, --datadir=/data/db, --skip-test-db]
    command: [mariadbd, --no-defaults, --datadir=/data/db, --socket=/tmp/s, --skip-grant-tables]
    ready: {log: ready for connections}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/mysql.py, db]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 16s, recover: 4s}
faults:
  - {at: 8s, kill: db, for: 1s}
  - {at: 12s, crash: db, disk: lose-unsynced, for: 1s}
check: [linearizable]
