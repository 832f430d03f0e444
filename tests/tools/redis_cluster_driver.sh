#!/usr/bin/env bash
# The Redis driver against a cluster of three masters, given one address: it follows MOVED, and ASK while slots migrate.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/../../tools/examples/servers/common.sh"
need redis-server redis-server redis-server
first=${PORT:-27540}
ports=("$first" $((first + 1)) $((first + 2)))
cd "$work"
for port in "${ports[@]}"; do
  start redis-server --bind 127.0.0.1 --port "$port" --cluster-enabled yes --cluster-port $((port + 5)) \
    --cluster-config-file "nodes-$port.conf" --dir "$work" --save ''
  retry_for 30 redis-cli -p "$port" ping
done
redis-cli -p "$first" cluster addslotsrange 0 0 >>log # the only known node has next to no keys
redis-cli -p "${ports[1]}" cluster addslotsrange 1 16383 >>log
for port in "${ports[@]:1}"; do redis-cli -p "$first" cluster meet 127.0.0.1 "$port" $((port + 5)) >>log; done
for port in "${ports[@]}"; do
  retry_for 60 sh -c "redis-cli -p $port cluster info | grep -E 'state:ok|known_nodes:3' | wc -l | grep -x 2"
done

# Every operation must be served: a redirect is not a failure.
recorded() {
  rm -rf out
  sim record "redis://127.0.0.1:$first" --clients 4 --for 300ms --output out "$@" >page 2>errors &&
    ! grep -m 3 -E 'MOVED|ASK|redirects' out/*.jsonl && return
  cat page errors
  exit 1
}
for workload in set cas-register list-append log unique-ids bank; do recorded --workload "$workload"; done
recorded --workload list-append --retries 1

# Begin to migrate every slot. The old owner answers ASK for new keys, which are all that a recording uses.
old=$(redis-cli -p "${ports[1]}" cluster myid)
new=$(redis-cli -p "${ports[2]}" cluster myid)
seq -f "cluster setslot %g importing $old" 1 16383 | redis-cli -p "${ports[2]}" --pipe >>log
seq -f "cluster setslot %g migrating $new" 1 16383 | redis-cli -p "${ports[1]}" --pipe >>log
for workload in set cas-register rw-register; do
  recorded --workload "$workload"
  grep -q "\"type\":\"ok\".*127.0.0.1:${ports[2]}" out/history.jsonl
done
