#!/usr/bin/env bash
# Two Redis commands change data although their reply reports no change, and a restart undoes both.
#
# Run: Redis 8.8.0 (conda-forge), with an append-only file that is synced after each command.
# XDELEX ... DELREF of an entry that has been trimmed replies "not found", and removes it from a group's pending list.
#     After a clean restart, it is pending again.
# BITFIELD ... OVERFLOW FAIL whose only write overflows replies nil, and creates a key of six bytes.
#     After the restart, the key does not exist. Valkey 9.1.0 does this too.
# Why a good guess misses it: it looks for commands that replay differently. These are not replayed at all.
# What it means: a test of recovery must also read the state after commands that failed or did nothing.
set -euo pipefail
dir=$(mktemp -d); cd "$dir"
micromamba create -qy -p "$dir/redis" -c conda-forge redis-server=8.8.0 >/dev/null
call() { redis/bin/redis-cli -s "$dir/socket" "$@"; }
start() {
  redis/bin/redis-server --port 0 --unixsocket "$dir/socket" --save '' --appendonly yes --appendfsync always >>log &
  server=$!
  until [ "$(call PING 2>/dev/null)" = PONG ]; do sleep 0.05; done
}
stop() { kill "$server"; wait "$server"; }
trap 'stop; rm -rf "$dir"' EXIT
start
{
  call XGROUP CREATE jobs workers 0 MKSTREAM
  call XADD jobs 1-0 task build
  call XREADGROUP GROUP workers ann STREAMS jobs '>'
  call XTRIM jobs MAXLEN 0
  call XDELEX jobs DELREF IDS 1 1-0
  call BITFIELD bits OVERFLOW FAIL INCRBY i4 37 15
} >/dev/null
state() { echo "$(call XPENDING jobs workers | sed -n 1p) pending, $(call STRLEN bits) bytes"; }
before=$(state); stop; start
seen="$before; after the restart $(state)"
expected='0 pending, 6 bytes; after the restart 1 pending, 0 bytes'
echo "$seen"
[ "$seen" = "$expected" ] || { echo "This has changed; it was: $expected"; exit 1; }
