# A JetStream stream with three replicas should keep acknowledged messages under faults.
sim: 1
scenario: nats
about: >-
  Unmodified NATS. Each client publishes through one server, and the stream is read at the end.
  Power cuts are left out, because NATS acknowledges before it syncs; see nats_power_cut.yaml.
nodes:
  - name: nats
    count: 3
    packages: [nats-server, python3]
    command: [nats-server, --config, nats.conf]
    files:
      nats.conf: |
        server_name: {name}
        host: {address}
        jetstream { store_dir: store }
        cluster {
          name: test
          listen: "{address}:6222"
          routes: [{nats.each:"nats://{address}:6222"}]
        }
    ready: {log: Server is ready}
    roles:
      leader: {log: JetStream cluster new stream leader}
  - name: admin
    after: nats
    setup: [python3, -S, clients/nats.py, "{nats1.address}", create]
    command: [sleep, infinity]
clients: {count: 3, timeout: 3s, command: [python3, -S, clients/nats.py, "{nats.address}"]}
workload: {kind: set, rate: 5/s, mix: {add: 100%, read: 0%}}
time: {run: 30s, recover: 60s}
faults:
  - {first: 5s, every: 3s..8s, random: [partition, pause, kill], for: 1s..10s, among: [nats]}
check: [set, invariants]
expect: pass
seeds: 1..10
