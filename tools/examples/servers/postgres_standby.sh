#!/usr/bin/env bash
# postgres_standby.sh [FLAGS OF sim record]: tests PostgreSQL with a synchronous standby
# (remote_apply), without faults. Read-only transactions go to the standby.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
PATH=$PATH:$(ls -d /usr/lib/postgresql/*/bin 2>/dev/null | tail -n 1)
need initdb postgresql postgresql
port=${PORT:-27200}  # also uses the next port

drop_root postgres
cd "$work"
"${as[@]}" initdb --auth trust --username test --no-sync one >log
cat >>one/postgresql.conf <<CONF
listen_addresses = '127.0.0.1'
unix_socket_directories = '$work'
synchronous_standby_names = 'two'
synchronous_commit = remote_apply
CONF
sed -i 's/^synchronous_standby_names/#&/' one/postgresql.conf  # until the standby is running
start "${as[@]}" postgres -D one -p "$port"
retry_for 20 pg_isready -h "$work" -p "$port"
"${as[@]}" pg_basebackup -h "$work" -p "$port" -U test -D two --write-recovery-conf \
  --dbname "application_name=two" >>log 2>&1
start "${as[@]}" postgres -D two -p $((port + 1))
retry_for 20 pg_isready -h "$work" -p $((port + 1))
query() { psql -h "$work" -p "$port" -U test -d postgres -qAtXc "$1"; }
sed -i 's/^#synchronous_standby_names/synchronous_standby_names/' one/postgresql.conf
query 'select pg_reload_conf()' >>log
retry_for 20 sh -c "psql -h $work -p $port -U test -d postgres -qAtXc 'select sync_state from pg_stat_replication' | grep -q sync"

cd "$here"
postgres --version
place=postgres://test@127.0.0.1
sim record "$place:$port/postgres" "$place:$((port + 1))/postgres" --workload list-append \
  --isolation serializable "$@"
