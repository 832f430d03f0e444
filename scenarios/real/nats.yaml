# A JetStream stream with three replicas should keep acknowledged messages, on every replica.
# In NATS 2.9.10, a deposed leader keeps its uncommitted entries.
# Known bug: nats-server 2.9.10: replicas-agree, set
sim: 1
scenario: nats
about: >-
  Unmodified NATS. Each client publishes through one server, and the stream is read at the end.
  NATS 2.9 cannot sync each message, so a power cut loses data there; see nats_power_cut.yaml.
nodes:
  - name: nats
    count: 3
    packages: [nats-server, python3]
    command: [nats-server, --config, nats.conf]
    files:
      nats.conf: |
        server_name: {name}
        host: {address}
        http_port: 8222
        accounts { $SYS { users: [{user: admin, password: admin}] } }
        jetstream {
          store_dir: store
          sync_interval: always
        }
        cluster {
          name: test
          listen: "{address}:6222"
          routes: [{nats.each:"nats://{address}:6222"}]
        }
    setup: [sh, -c, "nats-server -t --config nats.conf || sed -i /sync_interval/d nats.conf"]
    ready: {log: Server is ready}
    roles:
      leader: {log: JetStream cluster new stream leader}
    commands:
      step_down: [python3, -S, clients/nats.py, "{address}", step-down]
      meta_step_down: [python3, -S, clients/nats.py, "{address}", meta-step-down]
      replace:
        command: [python3, -S, clients/nats.py, "{address}", remove, "{nats.addresses}"]
        rejoin:
          add: [python3, -S, clients/nats.py, "{address}", rename]
          promote: [python3, -S, clients/nats.py, "{address}", await-replica]
    replicas: {state: [python3, -S, clients/nats.py, "{address}", state]}
  - name: admin
    after: nats
    once: true
    command: [python3, -S, clients/nats.py, "{nats1.address}", create]
clients: {count: 3, timeout: 3s, command: [python3, -S, clients/nats.py, "{nats.address}"]}
workload: {kind: set, rate: 2/s, mix: {add: 100%, read: 0%}}
time: {run: 30s, recover: 10s..2m}
faults:
  - {first: 5s, every: 3s..8s, random: [partition, pause, kill], for: 1s..10s}
check: [set, invariants]
fuzz:
  # Snapshots are left out, because NATS 2.15 rightly refuses to start with a damaged one.
  damage: ["*/streams/*.blk"]
expect: pass
seeds: 1..10
