#!/usr/bin/env bash
# rabbitmq_quorum.sh [FLAGS OF sim record]: tests quorum queues on three RabbitMQ nodes. Clients
# enqueue and dequeue through all nodes. The node that sent the latest confirmation is paused.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
server=/usr/lib/rabbitmq/bin/rabbitmq-server  # the wrapper on PATH uses system directories
[[ -x $server ]] || server=$(command -v rabbitmq-server) || need rabbitmq-server rabbitmq-server rabbitmq-server
/usr/bin/python3 -c 'import pika' 2>/dev/null || need python3-pika python3-pika pika
port=${PORT:-27800}  # also uses the next six ports

cd "$work"
export HOME=$work ERL_EPMD_PORT=$((port + 6)) ERL_EPMD_ADDRESS=127.0.0.1
start epmd
echo 'cluster_formation.peer_discovery_backend = classic_config' >rabbit.conf
for i in 0 1 2; do echo "cluster_formation.classic_config.nodes.$i = n$i@localhost" >>rabbit.conf; done
echo '[].' >plugins
for i in 0 1 2; do
  start env RABBITMQ_NODENAME="n$i@localhost" RABBITMQ_NODE_IP_ADDRESS=127.0.0.1 \
    RABBITMQ_NODE_PORT=$((port + i)) RABBITMQ_DIST_PORT=$((port + 3 + i)) RABBITMQ_MNESIA_BASE="$work/data" \
    RABBITMQ_LOG_BASE="$work/logs" RABBITMQ_CONFIG_FILE="$work/rabbit.conf" \
    RABBITMQ_ENABLED_PLUGINS_FILE="$work/plugins" "$server"
  retry_for 90 bash -c "exec 3<>/dev/tcp/127.0.0.1/$((port + i))"  # the first node forms the cluster
done

cat >client <<CLIENT
exec /usr/bin/python3 $clients/rabbitmq.py \$(($port + \$1 % 3))
CLIENT
cd "$here"
grep -ohm 1 'Starting RabbitMQ [0-9.]*' "$work"/logs/n0*.log | sed 's/Starting //'
sim record --workload queue --fault "pause:$port,$((port + 1)),$((port + 2))" "$@" -- sh "$work/client" '{client}'
