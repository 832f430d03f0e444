#!/usr/bin/env bash
# traced_driver.sh postgres|mariadb|redis: runs every workload of a built-in driver against a server
# inside the simulator.
set -euo pipefail
tests/can_trace || exit 0
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
skip() { echo "SKIPPED: install $1"; exit 0; }

kinds=(register set log unique-ids bank list-append rw-register commands)
# A command that the data soon forbids for good is no outage.
commands='["insert into sim_sets values (1, {value})", "create table once (a int)", "alter table sim_registers drop column v"]'
case $1 in
  redis)
    command -v redis-server >/dev/null || skip redis-server
    server='command: [redis-server, --protected-mode, "no"], ready: {port: 6379}'
    client='connect: "redis://{db.address}"'
    commands='["SET \"k {key}\" {value}", "GET missing", "INCRBY full 9000000000000000000"]'
    kinds+=('register, values: text')
    run=1s
    ;;
  postgres)
    bin=$(ls -dv /usr/lib/postgresql/*/bin 2>/dev/null | tail -n 1) || skip postgresql
    server="setup: [$bin/initdb, -D, db, --no-sync, --no-locale, -U, sim, --wal-segsize, '1'],
      files: {hba.conf: host all all all trust}, ready: {log: ready to accept connections},
      command: [$bin/postgres, -D, db, -h, '*', -k, /tmp, -c, hba_file=/data/hba.conf]"
    client='connect: "postgres://sim@{db.address}/postgres", isolation: serializable'
    kinds=(list-append unique-ids commands) # each run creates a database, which takes seconds
    run=3s
    ;;
  mariadb)
    command -v mariadbd >/dev/null || skip mariadb-server-core
    server='setup: [mkdir, -p, db/test], ready: {log: ready for connections},
      command: [mariadbd, --no-defaults, --datadir=/data/db, --socket=/tmp/db, --skip-grant-tables,
        --innodb-use-native-aio=0, --innodb-log-file-size=4M, --innodb-buffer-pool-size=16M]'
    client='connect: "mysql://root@{db.address}/test", isolation: serializable'
    kinds=(bank log commands)
    run=3s
    ;;
esac

cd "$folder"
for kind in "${kinds[@]}"; do
  cat >"$kind.yaml" <<END
sim: 1
nodes:
  - {name: db, $server}
clients: {count: 3, $client}
workload: {kind: $kind, rate: 20/s$([[ $kind != commands ]] || echo ", commands: $commands")}
time: {run: $run, recover: 1s}
END
  sim run "$kind.yaml" | tee output
  if grep -q 'no .* command succeeded' output; then exit 1; fi
done
