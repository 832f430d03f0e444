#!/usr/bin/env bash
# mariadb_galera.sh [paused] [FLAGS OF sim record]: tests a three-node MariaDB Galera cluster.
# Clients run serializable transactions on all nodes. With `paused`, clients instead add elements to
# sets while one node is paused.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
need mariadbd mariadb-server mariadb
need wsrep_sst_rsync mariadb-server mariadb
library=$(ls /usr/lib/galera*/libgalera_smm.so 2>/dev/null | tail -n 1) || need galera galera-4 galera
port=${PORT:-27600}  # also uses the next eleven ports
ask=(--workload list-append --isolation serializable)
[[ ${1-} != paused ]] || { ask=(--fault "pause:$port"); shift; }

drop_root mysql
cd "$work"
"${as[@]}" mariadb-install-db --no-defaults --auth-root-authentication-method=normal \
  --datadir="$work/first" >log 2>&1
members=''
stores=()
for ((i = port; i < port + 3; i++)); do
  "${as[@]}" cp -r first "data-$i"
  start "${as[@]}" mariadbd --no-defaults --datadir="$work/data-$i" --socket="$work/socket-$i" \
    --bind-address=127.0.0.1 --port="$i" --binlog-format=row --innodb-autoinc-lock-mode=2 \
    --innodb-flush-log-at-trx-commit=0 --wsrep-on=on --wsrep-provider="$library" \
    --wsrep-cluster-address="gcomm://$members" --wsrep-node-address=127.0.0.1 --wsrep-sst-method=rsync \
    --wsrep-sst-receive-address="127.0.0.1:$((i + 9))" \
    --wsrep-provider-options="gmcast.listen_addr=tcp://127.0.0.1:$((i + 3)); ist.recv_addr=127.0.0.1:$((i + 6))"
  retry_for 30 sh -c "mariadb --no-defaults -S socket-$i -u root -Ne \"show status like 'wsrep_local_state_comment'\" |
    grep Synced"
  members+="${members:+,}127.0.0.1:$((i + 3))"
  stores+=("mysql://test@127.0.0.1:$i/test")
done
mariadb --no-defaults -S "socket-$port" -u root -e "create user test@'127.0.0.1'; grant all on *.* to test@'127.0.0.1'"

cd "$here"
mariadbd --version | sed 's/.*Ver/MariaDB/'
sim record "${stores[@]}" "${ask[@]}" "$@"
