#!/usr/bin/env bash
# Rewriting Redis's append-only file as commands forgets that a consumer has not acknowledged a message.
#
# Run: Redis 8.8.0 (conda-forge), with aof-use-rdb-preamble no. Valkey 9.1.0 does the same.
# A consumer reads a stream's entry and does not acknowledge it. The stream's length limit then removes the entry.
#     The group still has one pending entry, also after a restart.
#     After BGREWRITEAOF and another restart, it has none.
# Why a good guess misses it: every command is logged correctly. The rewrite recreates pending entries with XCLAIM,
# which has no effect on an entry that no longer exists.
# What it means: compaction of a log is a second implementation of persistence. Test each of its formats, with state
# that refers to deleted data.
set -euo pipefail
dir=$(mktemp -d); cd "$dir"
micromamba create -qy -p "$dir/redis" -c conda-forge redis-server=8.8.0 >/dev/null
call() { redis/bin/redis-cli -s "$dir/socket" "$@"; }
start() {
  redis/bin/redis-server --port 0 --unixsocket "$dir/socket" --save '' --appendonly yes --appendfsync always \
    --aof-use-rdb-preamble no >>log &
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
  call XADD jobs MAXLEN 1 2-0 task test
} >/dev/null
pending() { call XPENDING jobs workers | sed -n 1p; }
stop; start; restarted=$(pending)
call BGREWRITEAOF >/dev/null
while [[ $(call INFO persistence) =~ aof_rewrite_(in_progress|scheduled):1 ]]; do sleep 0.05; done
stop; start
seen="$restarted pending after a restart, $(pending) after a rewrite and a restart"
expected='1 pending after a restart, 0 after a rewrite and a restart'
echo "$seen"
[ "$seen" = "$expected" ] || { echo "This has changed; it was: $expected"; exit 1; }
