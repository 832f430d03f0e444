#!/usr/bin/env bash
# redis_sentinel.sh [guarded] [FLAGS OF sim record]: tests Redis with two replicas and three
# sentinels. The master is paused for 1, 3, 6 and 12 seconds while clients add elements to sets.
# With `guarded`, the master accepts writes only while it has a replica.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
need redis-server redis-server redis-server
need redis-cli redis-tools redis-server
port=${PORT:-27100}  # also uses the next five ports
conf=()
[[ ${1-} != guarded ]] || { conf=(--min-replicas-to-write 1); shift; }
sentinels=($((port + 3)) $((port + 4)) $((port + 5)))

cd "$work"
for i in 0 1 2; do
  replica=()
  ((i == 0)) || replica=(--replicaof 127.0.0.1 "$port")
  start redis-server --port $((port + i)) --dir "$work" --save '' --appendonly no \
    --repl-diskless-sync-delay 0 "${replica[@]}" "${conf[@]}"
done
for i in 1 2; do
  retry_for 10 sh -c "redis-cli -p $((port + i)) info replication | grep -q link_status:up"
done
for sentinel in "${sentinels[@]}"; do
  printf '%s\n' "port $sentinel" "sentinel monitor db 127.0.0.1 $port 2" \
    'sentinel down-after-milliseconds db 1000' 'sentinel failover-timeout db 3000' >"$sentinel.conf"
  start redis-server "$sentinel.conf" --sentinel
done
for sentinel in "${sentinels[@]}"; do
  retry_for 10 sh -c "redis-cli -p $sentinel sentinel ckquorum db | grep -q '3 usable'"
done

cd "$here"
redis-server --version | cut -d ' ' -f 1-3
sim record "redis://127.0.0.1:${sentinels[0]}" --fault "pause:$port,$((port + 1)),$((port + 2))" "$@"
