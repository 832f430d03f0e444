# PostgreSQL 18 behind PgBouncer. IO_METHOD selects I/O workers or io_uring.
sim: 1
nodes:
  - name: db
    files: {hba: "host all all all trust\n"}
    env: {IO_METHOD: worker}
    setup: [initdb, -U, postgres, --no-sync, db]
    command:
      - sh
      - -c
      - exec postgres -D db -h '*' -k /tmp -c hba_file=/data/hba -c io_method=$IO_METHOD
    ready: {log: ready to accept connections}
  - name: pool
    packages: [pgbouncer, python3-psycopg2]
    files:
      pgbouncer.ini: |
        [databases]
        * = host=db user=postgres
        [pgbouncer]
        listen_addr = *
        auth_type = any
        server_login_retry = 1
    command: [pgbouncer, pgbouncer.ini]
    ready: {port: 6432}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/postgres.py, pool, "6432"]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 16s, recover: 4s}
faults:
  - {at: 4s, kill: db, for: 1s}
  - {at: 9s, crash: db, disk: lose-unsynced, for: 1s}
check: [linearizable]
