# A late replica of Redis 8.8.0 drops stream entries that its master has stored.
sim: 1
scenario: redis_idempotent_xadd
about: >-
  Needs Redis 8.8.0 first on PATH (conda-forge: redis-server=8.8.0). The master forgets the id of
  an idempotent XADD after a second and rightly stores a later XADD with that id. A replica that
  was held back, and the replay of the log, decide again by their own clock and drop the entry.
  Without hold_back, the two still differ, by fewer entries. Two controls pass: remove
  "IDMP p {key}", or set stream-idmp-duration to 100, so that no id is reused after its window.
nodes:
  - name: redis
    count: 2
    command: [redis-server, redis.conf, --include, "{name}.conf"]
    files:
      redis.conf: |
        protected-mode no
        appendonly yes
        appendfsync always
        repl-diskless-sync-delay 0
        stream-idmp-duration 1
      redis1.conf: ""
      redis2.conf: replicaof {redis1.address} 6379
    ready:
      log: "replica .* succeeded|sync: Finished with|request from .* accepted|accepted a Partial"
    replicas:
      state: [redis-cli, -e, --eval, clients/redis_state.lua]
      after: 3h
      within: 10s
      hold_back: redis2
clients: {count: 1, connect: "redis://{redis1.address}"}
workload:
  kind: commands
  rate: 5/s
  keys: 3
  commands: ["XADD s IDMP p {key} * n {value}"]
time: {run: 10s, recover: 1s}
expect: {violation: replicas-agree}
seeds: 1..3
