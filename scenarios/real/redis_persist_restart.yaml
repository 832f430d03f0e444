# Redis keeps a key that PERSIST made permanent, when it restarts after the old deadline.
sim: 1
scenario: redis_persist_restart
about: >-
  The control of redis_hpersist_restart, for Redis 7.0 or later. A replica that was away for three
  hours agrees with its master, too.
nodes:
  - name: redis
    count: 2
    packages: [redis-server]
    command: [redis-server, redis.conf, --include, "{name}.conf"]
    files:
      redis.conf: |
        protected-mode no
        appendonly yes
        appendfsync always
        repl-diskless-sync-delay 0
      redis1.conf: ""
      redis2.conf: replicaof {redis1.address} 6379
    ready:
      log: "replica .* succeeded|sync: Finished with|request from .* accepted|accepted a Partial"
    replicas:
      state: [redis-cli, -e, --eval, clients/redis_state.lua]
      after: 3h
      hold_back: redis2
clients: {count: 1, connect: "redis://{redis1.address}"}
workload:
  kind: commands
  rate: 100/s
  keys: 30
  commands:
    - SET k{key} {value}
    - EXPIRE k{key} 3600
    - PERSIST k{key}
time: {run: 4s, recover: 1s}
expect: pass
seeds: 1..3
