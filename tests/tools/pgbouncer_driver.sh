#!/usr/bin/env bash
# The PostgreSQL driver through PgBouncer in transaction mode, where each transaction may run on another server
# connection: every transaction gets the requested isolation level, and no setting leaks to the pool's other clients.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/../../tools/examples/servers/common.sh"
port=${PORT:-27530}
pool=$((port + 1))
PATH=$PATH:/usr/sbin:$(ls -d /usr/lib/postgresql/*/bin 2>/dev/null | tail -n 1) || true
need initdb postgresql postgresql
need pgbouncer pgbouncer pgbouncer
cd "$work"
drop_root postgres
"${as[@]}" initdb --auth trust --username admin --no-sync --no-locale data >>log
start "${as[@]}" postgres -D data -h 127.0.0.1 -p "$port" -k '' -c fsync=off
retry_for 60 pg_isready -h 127.0.0.1 -p "$port"
psql -Xq "postgres://admin@127.0.0.1:$port/postgres" -c 'create user app' -c 'create database app owner app'
printf '"%s" ""\n' admin app >users
printf '%s\n' '[databases]' "* = host=127.0.0.1 port=$port" '[pgbouncer]' 'listen_addr = 127.0.0.1' \
  "listen_port = $pool" 'unix_socket_dir =' 'auth_type = trust' 'auth_file = users' 'pool_mode = transaction' \
  'default_pool_size = 4' 'server_round_robin = 1' >pool.ini
start "${as[@]}" pgbouncer pool.ini
store=postgres://admin@127.0.0.1:$pool/postgres
retry_for 60 psql -X "$store" -c 'select 1'

recorded() {
  sim record "$@" --isolation serializable --for 500ms >page 2>errors && return
  sed -n 's/^error.* \(.*: apt install.*\)/SKIPPED: \1/p' errors
  cat page errors
  exit 1
}
recorded "$store" --workload list-append --checker serializable
recorded "$store" --workload bank
recorded "postgres://app@127.0.0.1:$pool/app" --workload set # this user may not set deadlock_timeout

for _ in 1 2 3 4 5 6 7 8; do
  psql -XAt "$store" -c "select current_setting('transaction_isolation'), current_setting('deadlock_timeout')"
done | sort -u >settings
diff settings - <<<'read committed|1s'
