# Patroni with two PostgreSQL nodes and etcd. Replication is asynchronous, so a failover may lose
# writes, and the history is not checked.
sim: 1
nodes:
  - name: etcd
    command: [etcd, --enable-v2, --listen-client-urls, "http://0.0.0.0:2379",
              --advertise-client-urls, "http://{address}:2379"]
    ready: {log: ready to serve client requests}
  - name: db
    count: 2
    after: etcd
    packages: [patroni, python3-etcd, python3-psycopg2, postgresql, etcd-server]
    files:
      patroni.yml: |
        scope: test
        name: {name}
        restapi: {listen: "{address}:8008", connect_address: "{address}:8008"}
        etcd: {host: "{etcd.address}:2379"}
        bootstrap:
          dcs: {ttl: 20, loop_wait: 2, retry_timeout: 3}
          initdb: [no-locale, {wal-segsize: "1"}]
          pg_hba: [host all all all trust, host replication all all trust]
        postgresql:
          listen: 0.0.0.0:5432
          connect_address: "{address}:5432"
          data_dir: /data/db
          parameters: {unix_socket_directories: /tmp, shared_buffers: 8MB}
          authentication:
            superuser: {username: postgres}
            replication: {username: replicator}
    command:
      - sh
      - -c
      - PATH=$(ls -dv /usr/lib/postgresql/*/bin | tail -n 1):$PATH exec patroni patroni.yml
    ready: {log: "no action. I am"}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/postgres.py, "{db.names}", "5432"]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 45s, recover: 15s}
faults:
  - {at: 15s, kill: db1, for: 1s}
  - {at: 30s, crash: db1, disk: lose-unsynced, for: 1s}
check: [invariants]
