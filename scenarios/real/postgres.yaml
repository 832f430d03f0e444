# PostgreSQL with two standbys stays strictly serializable under partitions, pauses and crashes.
sim: 1
scenario: postgres
about: >-
  Unmodified PostgreSQL. All transactions run at the primary, and a commit waits for one of the
  standbys. There is no failover: a primary that has crashed recovers from its write-ahead log.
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
        synchronous_standby_names = 'any 1 (*)'
    setup: [sh, -e, setup.sh]
    command: [sh, -c, "exec $(ls -v /usr/lib/postgresql/*/bin/postgres | tail -n 1) -D db"]
    stop_signal: SIGINT
    ready: {log: ready to accept connections}
    roles: {primary: {log: ready to accept connections}}
  - name: standby
    count: 2
    after: pg
    setup:
      - sh
      - -c
      - >-
        $(ls -v /usr/lib/postgresql/*/bin/pg_basebackup | tail -n 1) --host pg --username postgres
        --pgdata db --write-recovery-conf --checkpoint fast --no-sync --no-manifest
    command: [sh, -c, "exec $(ls -v /usr/lib/postgresql/*/bin/postgres | tail -n 1) -D db"]
    stop_signal: SIGINT
    ready: {log: started streaming WAL}
    roles: {standby: {log: entering standby mode}}
clients: {count: 4, timeout: 2s, command: [python3, -S, clients/postgres.py, "{pg.address}"]}
workload: {kind: list-append, rate: 5/s}
time: {run: 18s, recover: 8s}
faults:
  - {first: 4s, every: 2s..6s, random: [partition, pause, crash, kill], for: 1s..4s}
check: [strict-serializable, invariants]
expect: pass
seeds: 1..10
