# Reads at a synchronous PostgreSQL standby are not serializable, even without faults.
# Control: --set 'clients.env.READ_AT="{pg.address}"' --set expect=pass
sim: 1
scenario: postgres_standby_read
about: >-
  Unmodified PostgreSQL with remote_apply. The primary does not know of the standby's snapshots,
  so it cannot abort a writer that conflicts with them.
nodes:
  - name: pg
    packages: [postgresql, python3]
    files:
      setup.sh: |
        bin=$(ls -dv /usr/lib/postgresql/*/bin | tail -n 1)
        $bin/initdb --username postgres --auth trust --no-locale --no-sync --wal-segsize 1 db
        echo 'create table lists (key text primary key, elements bigint[])' |
          $bin/postgres --single -D db postgres
        printf 'host %s all all trust\n' all replication >>db/pg_hba.conf
        cat settings.conf >>db/postgresql.conf
      settings.conf: |
        listen_addresses = '*'
        unix_socket_directories = ''
        shared_buffers = 8MB
        wal_keep_size = 64MB
        deadlock_timeout = 10ms
        synchronous_standby_names = '*'
        synchronous_commit = remote_apply
    setup: [sh, -e, setup.sh]
    command: [sh, -c, "exec $(ls -v /usr/lib/postgresql/*/bin/postgres | tail -n 1) -D db"]
    ready: {log: ready to accept connections}
    roles: {primary: {log: ready to accept connections}}
  - name: standby
    after: pg
    setup:
      - sh
      - -c
      - >-
        $(ls -v /usr/lib/postgresql/*/bin/pg_basebackup | tail -n 1) --host pg --username postgres
        --pgdata db --write-recovery-conf --checkpoint fast --no-sync --no-manifest
    command: [sh, -c, "exec $(ls -v /usr/lib/postgresql/*/bin/postgres | tail -n 1) -D db"]
    ready: {log: started streaming WAL}
    roles: {standby: {log: entering standby mode}}
clients:
  count: 6
  command: [python3, -S, clients/postgres.py, "{pg.address}"]
  env: {READ_AT: "{pg.address},{standby.address}"}
workload: {kind: list-append, keys: 6, mix: {read: 70%, append: 30%}}
time: {run: 3500ms, recover: 1s}
check: [serializable]
expect: {violation: serializable}
seeds: 1..10
