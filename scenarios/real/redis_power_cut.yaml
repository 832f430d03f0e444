# Redis with `appendfsync everysec` loses acknowledged writes in a power cut.
# Control: --set nodes.1.env.APPENDFSYNC=always --set expect=pass
sim: 1
scenario: redis_power_cut
about: >-
  Unmodified Redis. One server acknowledges a write at once and syncs its append-only file up to a
  second later, as its documentation says.
nodes:
  - name: redis
    packages: [redis-server, python3]
    command:
      - sh
      - -c
      - exec redis-server --protected-mode no --appendonly yes --appendfsync $APPENDFSYNC
    env: {APPENDFSYNC: everysec}
    ready: {log: Ready to accept connections}
clients: {count: 2, command: [python3, -S, clients/redis.py, "{redis.address}"]}
workload: {kind: set, rate: 50/s, mix: {add: 100%, read: 0%}}
time: {run: 4s, recover: 2s}
faults:
  - {at: 2.5s, crash: redis, for: 500ms}
check: [set]
expect: {violation: set}
seeds: 1..10
