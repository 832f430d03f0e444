# Redis gives the same responses, whether or not it is restarted between the commands.
sim: 1
scenario: redis_twin_restarts
about: >-
  Differential testing, for Redis 7.0 or later. One client sends each command to both servers, and
  only the twin is restarted. To see a difference, add --set settings.fsync=everysec.
settings: {fsync: always}
nodes:
  - name: original
    packages: [redis-server]
    command: [redis-server, --protected-mode, "no", --save, ""]
    ready: {log: Ready to accept connections}
  - name: twin
    command:
      [redis-server, --protected-mode, "no", --appendonly, "yes", --appendfsync, "{settings.fsync}"]
    ready: {log: Ready to accept connections}
    commands:
      rewrite: [redis-cli, -e, BGREWRITEAOF]
clients:
  connect: "redis://{original.address}"
  twin:
    nodes: twin
    connect: "redis://{twin.address}"
    mask: {"^X": "[0-9]+-[0-9]+"}  # The id of a stream entry is a time.
workload:
  kind: commands
  rate: 100/s
  commands:
    - SET k{key} {value} PX {100..900}
    - GET k{key}
    - INCR n{key}
    - RPUSH list{key} {value}
    - LPOP list{key}
    - ZADD set{key} {1..5} member{1..4}
    - ZPOPMIN set{key}
    - XADD stream{key} MAXLEN 3 * field {value}
    - XRANGE stream{key} - +
faults:
  - {every: 500ms..1s, random: [shutdown, kill, crash], for: 10ms..300ms}
time: {run: 4s, recover: 1s}
expect: pass
seeds: 1..3
