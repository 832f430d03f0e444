#!/usr/bin/env bash
# store_driver.sh postgres|mariadb|redis: tests a driver against a single real server. Every workload must
# pass at the strongest isolation level. The server is then restarted and killed under load, and must lose
# no data.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/../../tools/examples/servers/common.sh"
declare -A ports=([postgres]=27500 [mariadb]=27510 [redis]=27520)
port=${PORT:-${ports[$1]}}
heal=()
hold=200ms
cd "$work"
case $1 in
  postgres)
    PATH=$PATH:$(ls -d /usr/lib/postgresql/*/bin 2>/dev/null | tail -n 1)
    need initdb postgresql postgresql
    drop_root postgres
    "${as[@]}" initdb --auth trust --username test --no-sync data >>log
    start "${as[@]}" postgres -D data -p "$port" -k "$work"
    retry_for 20 pg_isready -h 127.0.0.1 -p "$port"
    store=postgres://test@127.0.0.1:$port/postgres
    ;;
  mariadb)
    need mariadbd mariadb-server mariadb
    mariadb-install-db --no-defaults --auth-root-authentication-method=normal --datadir="$work/data" \
      --user="$(id -un)" >>log 2>&1
    start mariadbd --no-defaults --user="$(id -un)" --datadir="$work/data" --socket="$work/socket" --port="$port" \
      --bind-address=127.0.0.1
    retry_for 20 mariadb --no-defaults -S "$work/socket" -u root -e "create user test@'127.0.0.1' identified by 'p@ss'"
    mariadb --no-defaults -S "$work/socket" -u root -e "grant all on *.* to test@'127.0.0.1'"
    store=mysql://test:p%40ss@127.0.0.1:$port/test
    hold=1ms  # the server takes longer than this to exit, and must still be restarted
    ;;
  redis)
    need redis-server redis-server redis-server
    serve="redis-server --port $port --dir $work --save '' --appendonly yes --appendfsync always"
    start sh -c "exec $serve"
    retry_for 10 redis-cli -p "$port" ping
    store=redis://127.0.0.1:$port
    heal=(--heal "setsid $serve --daemonize yes")
    ;;
esac

# recorded ARG...: prints the report of `sim record`, which must find no violation.
recorded() {
  sim record "$store" "$@" >page 2>errors && return
  sed -n 's/^error.* \(.*: apt install.*\)/SKIPPED: \1/p' errors
  cat page errors
  tail -n 20 log
  exit 1
}
level=(--isolation serializable)
[[ $1 != redis ]] || level=()
for workload in set cas-register list-append rw-register log unique-ids bank; do
  recorded --workload "$workload" "${level[@]}" --for 500ms --output "plain-$workload"
  echo "$workload: $(tail -n 1 page)"
done

# Requests that time out during the pause are executed afterwards, and so are their retries.
for workload in log list-append; do
  recorded --workload "$workload" "${level[@]}" --fault "{at: 200ms, pause: $port, for: 1500ms}" \
    --timeout 300ms --retries 8 --after-heal 500ms --output "retried-$workload"
  grep '^  retried' page
done
recorded --fault "restart:$port" "${heal[@]}" --at 200ms --hold "$hold" --after-heal 1s --output restarted
grep '^  healed' page
recorded --fault "kill:$port" "${heal[@]}" --at 200ms --hold "$hold" --after-heal 1s --output killed
grep '^  fault' page
