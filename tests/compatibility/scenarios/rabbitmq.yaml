# RabbitMQ with a quorum queue. Its start is expensive, so it is restarted only once.
sim: 1
nodes:
  - name: db
    packages: [rabbitmq-server, python3-pika]
    files: {rabbitmq.conf: "loopback_users = none\n"}
    env:
      RABBITMQ_CONFIG_FILE: /data/rabbitmq.conf
      RABBITMQ_ENABLED_PLUGINS_FILE: /data/plugins
      RABBITMQ_LOG_BASE: /tmp
      RABBITMQ_LOGS: "-"
      RABBITMQ_MNESIA_BASE: /data/db
    command: [/usr/lib/rabbitmq/bin/rabbitmq-server]
    ready: {log: Server startup complete}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/rabbitmq.py, db]
workload: {kind: set, keys: 1, rate: 2/s, mix: {add: 100%, read: 0%}}
time: {run: 14s, recover: 12s}
faults:
  - {at: 6s, kill: db, for: 1s}
check: [set]
