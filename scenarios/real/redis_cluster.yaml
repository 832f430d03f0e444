# Redis Cluster keeps every write that WAIT has confirmed, under partitions, pauses and kills.
sim: 1
scenario: redis_cluster
about: >-
  Unmodified Redis. Each of three masters has one replica, and all sync every write. An add
  succeeds only when WAIT reports that the replica has it too. Power cuts are left out, because
  one can damage nodes.conf, and Redis 7.0 then refuses to start.
nodes:
  - name: redis
    count: 6
    packages: [redis-server, redis-tools, python3]
    command: [redis-server, redis.conf]
    files:
      redis.conf: |
        protected-mode no
        cluster-enabled yes
        cluster-node-timeout 1000
        cluster-require-full-coverage no
        appendonly yes
        appendfsync always
        repl-diskless-sync-delay 0
    ready: {log: Ready to accept connections}
    roles:
      master: {log: "configEpoch set to ([0-9]+)"}
      replica: {log: Connecting to MASTER}
  - name: admin
    after: redis
    setup:
      - sh
      - -c
      - >-
        redis-cli --cluster-yes --cluster-replicas 1 --cluster create
        $(echo {redis.each:{address}:6379} | tr , ' ')
    command: [sleep, infinity]
clients:
  count: 3
  timeout: 2s
  command: [python3, -S, clients/redis.py, "{redis.addresses}"]
  env: {REPLICAS: "1"}
workload: {kind: set, keys: 3, rate: 10/s, mix: {add: 100%, read: 0%}}
time: {run: 20s, recover: 10s}
faults:
  - {first: 4s, every: 2s..6s, random: [partition, pause, kill], for: 1s..4s, among: [redis]}
check: [set, invariants]
expect: pass
seeds: 1..10
