# Redis with Sentinel loses acknowledged writes when its master pauses for three seconds.
# Control: --set 'faults=[{at: 14s, kill: redis1, for: 3s}]' --set expect=pass
sim: 1
scenario: redis_sentinel
about: >-
  Unmodified Redis. The sentinels promote a replica during the pause. The old master wakes before
  its clients time out and accepts their writes until it is demoted, which discards them.
nodes:
  - name: redis
    count: 3
    packages: [redis-server, python3]
    command:
      - sh
      - -c
      - exec redis-server redis.conf $([ {index} = 1 ] || echo --replicaof {redis1.address} 6379)
    files:
      redis.conf: |
        protected-mode no
        save ""
        repl-diskless-sync-delay 0
    ready: {log: "Ready to accept connections"}
  - name: sentinel
    count: 3
    after: redis
    command: [redis-server, sentinel.conf, --sentinel]
    files:
      sentinel.conf: |
        sentinel monitor main {redis1.address} 6379 2
        sentinel down-after-milliseconds main 1000
        sentinel failover-timeout main 3000
    ready: {log: "\\+monitor master"}
clients:
  count: 3
  timeout: 5s
  command: [python3, -S, clients/redis_sentinel.py, "{sentinel.addresses}"]
workload: {kind: set, rate: 100/s, mix: {add: 100%, read: 0%}}
time: {run: 30s, recover: 30s}
faults:
  - {at: 14s, pause: redis1, for: 3s}
check: [set]
expect: violation
seeds: 1..10
