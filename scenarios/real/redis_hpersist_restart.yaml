# Redis 8.8.0 loses a hash field that HPERSIST made permanent, when it restarts cleanly.
sim: 1
scenario: redis_hpersist_restart
about: >-
  Needs Redis 8.8.0 first on PATH (conda-forge: redis-server=8.8.0); Debian 12's has no HPERSIST.
  The log is replayed after the field's old deadline, which deletes the field before HPERSIST is
  applied. The control, redis_persist_restart, does the same with keys and passes.
nodes:
  - name: redis
    command: [redis-server, --protected-mode, "no", --appendonly, "yes", --appendfsync, always]
    ready: {log: Ready to accept connections}
    replicas: {state: [redis-cli, -e, --eval, clients/redis_state.lua], after: 3h}
clients: {count: 1, connect: "redis://{redis.address}"}
workload:
  kind: commands
  rate: 100/s
  keys: 30
  commands:
    - HSET h{key} f {value}
    - HEXPIRE h{key} 3600 FIELDS 1 f
    - HPERSIST h{key} FIELDS 1 f
time: {run: 3s, recover: 1s}
expect: {violation: survives-restart}
seeds: 1..3
