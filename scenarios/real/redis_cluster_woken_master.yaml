# A Redis Cluster master that wakes after a failover acknowledges a write and then discards it.
# Control: --set 'faults=[{at: 8s, kill: redis3, for: 4s}]' --set expect=pass
sim: 1
scenario: redis_cluster_woken_master
about: >-
  Unmodified Redis. A replica is promoted during the pause. The old master executes the writes
  that wait in its socket buffers before it learns of the failover, and then becomes a replica.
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
clients: {count: 3, timeout: 5s, command: [python3, -S, clients/redis.py, "{redis.addresses}"]}
workload: {kind: set, keys: 3, rate: 10/s, mix: {add: 100%, read: 0%}}
time: {run: 14s, recover: 6s}
faults:
  - {at: 8s, pause: redis3, for: 4s}
check: [set]
expect: {violation: set}
seeds: 1..10
