#!/bin/sh
# The entry point of the PostgreSQL test image. It follows the documented behavior of the official
# image: POSTGRES_USER, POSTGRES_PASSWORD, POSTGRES_DB, POSTGRES_HOST_AUTH_METHOD, and the *.sql
# files in /docker-entrypoint-initdb.d. A command other than `postgres` runs unchanged.
set -eu

create_cluster() {
  if [ -z "$password" ] && [ "$auth_method" != trust ]; then
    echo "The superuser has no password." \
      "Set POSTGRES_PASSWORD, or POSTGRES_HOST_AUTH_METHOD=trust." >&2
    exit 1
  fi
  password_file=$(mktemp)
  printf '%s\n' "$password" >"$password_file"
  initdb --username="$user" --auth=trust ${password:+--pwfile="$password_file"}
  rm "$password_file"
  echo "host all all all $auth_method" >>"$PGDATA/pg_hba.conf"
  # Without the sync, a power cut could drop the line and lock out all other hosts for good.
  sync "$PGDATA/pg_hba.conf"
}

run_sql() {
  psql --no-psqlrc --set=ON_ERROR_STOP=1 --username="$user" "$@"
}

# Uses a temporary server without TCP, so that no client sees a partial schema.
load_schema() {
  pg_ctl --wait --options="-c listen_addresses=''" start
  if [ "$database" != postgres ]; then
    echo 'CREATE DATABASE :"name"' | run_sql --dbname=postgres --set=name="$database"
  fi
  for script in /docker-entrypoint-initdb.d/*.sql; do
    if [ -e "$script" ]; then run_sql --dbname="$database" --file="$script"; fi
  done
  pg_ctl --wait --mode=fast stop
}

# A power cut during startup can leave a lock file without a process id, and PostgreSQL then never
# starts again. The official image leaves such a file to the operator.
remove_torn_lock_files() {
  for lock in "$PGDATA/postmaster.pid" /var/run/postgresql/.s.PGSQL.*.lock; do
    if [ -e "$lock" ] && ! { read -r pid <"$lock" && [ "$pid" -ne 0 ]; } 2>/dev/null; then
      rm "$lock"
    fi
  done
}

case "${1:--}" in -*) set -- postgres "$@" ;; esac
[ "$1" = postgres ] || exec "$@"

if [ "$(id -u)" = 0 ]; then
  mkdir -p "$PGDATA" /var/run/postgresql
  find "$PGDATA" /var/run/postgresql ! -user postgres -exec chown postgres:postgres {} +
  chmod 700 "$PGDATA"
  exec setpriv --reuid=postgres --regid=postgres --init-groups "$0" "$@"
fi

user=${POSTGRES_USER:-postgres}
password=${POSTGRES_PASSWORD:-}
database=${POSTGRES_DB:-$user}
auth_method=${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  create_cluster
  load_schema
fi
remove_torn_lock_files
exec "$@"
