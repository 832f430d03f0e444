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
      path.sh: |
        initdb=$(command -v initdb || ls -v /usr/lib/postgresql/*/bin/initdb | tail -n 1)
        PATH=$(dirname "$(realpath "$initdb")"):$PATH
      setup.sh: |
        . ./path.sh
        initdb --username postgres --auth trust --no-locale --no-sync --wal-segsize 1 db
        echo 'create table lists (key text primary key, elements bigint[])' |
          postgres --single -D db postgres
        printf 'host %s all all trust\n' all replication >>db/pg_hba.conf
        keep='wal_keep_size = 64MB'
        grep -q wal_keep_size db/postgresql.conf || keep='wal_keep_segments = 64'  # before 13
        echo "$keep" >>settings.conf
        cat settings.conf >>db/postgresql.conf
      settings.conf: |
        listen_addresses = '*'
        unix_socket_directories = ''
        shared_buffers = 8MB
        deadlock_timeout = 50ms
        wal_retrieve_retry_interval = 200ms
        synchronous_standby_names = 'any 1 (*)'
    setup: [sh, -e, setup.sh]
    command: [sh, -c, ". ./path.sh; exec postgres -D db"]
    stop_signal: SIGINT
    ready: {log: ready to accept connections}
    roles: {primary: {log: ready to accept connections}}
  - name: standby
    count: 2
    after: pg
    files:
      path.sh: |
        initdb=$(command -v initdb || ls -v /usr/lib/postgresql/*/bin/initdb | tail -n 1)
        PATH=$(dirname "$(realpath "$initdb")"):$PATH
      setup.sh: |
        . ./path.sh
        # Without keepalives, a standby waits for hours if the primary loses power as it connects.
        pg_basebackup --dbname 'host=pg user=postgres keepalives_idle=2 keepalives_interval=1' \
          --pgdata db --write-recovery-conf --checkpoint fast --no-sync
    setup: [sh, -e, setup.sh]
    command: [sh, -c, ". ./path.sh; exec postgres -D db"]
    stop_signal: SIGINT
    ready: {log: started streaming WAL}
    roles: {standby: {log: entering standby mode}}
clients: {count: 6, timeout: 1s, command: [python3, -S, clients/postgres.py, "{pg.address}"]}
workload: {kind: list-append, rate: 80/s}
time: {run: 6s, recover: 1s}
faults:
  - {first: 3s, every: 1s..3s, random: [partition, pause, crash, kill], for: 200ms..1s}
check: [strict-serializable, invariants]
expect: pass
seeds: 1..10
