# NATS JetStream loses acknowledged messages when all three replicas lose power together.
# Control: --set 'faults=[{at: 8s, kill: all, restart_after: 1s}]' --set expect=pass
sim: 1
scenario: nats_power_cut
about: >-
  Unmodified NATS. A replica acknowledges a message that is only in its page cache (nats-server
  issue 7564). The page cache outlives a killed process, but not a power cut.
nodes:
  - name: nats
    count: 3
    packages: [nats-server, python3]
    command: [nats-server, --config, nats.conf]
    files:
      nats.conf: |
        server_name: {name}
        jetstream { store_dir: store }
        cluster { name: test, port: 6222, routes: [{nats.each:"nats://{address}:6222"}] }
    ready: {log: "JetStream cluster new metadata leader|Self is new JetStream cluster metadata"}
    roles:
      leader: {log: JetStream cluster new stream leader}
  - name: admin
    after: nats
    setup: [python3, -S, clients/nats.py, "{nats1.address}", create]
    command: [sleep, infinity]
clients: {count: 3, timeout: 3s, command: [python3, -S, clients/nats.py, "{nats.address}"]}
workload: {kind: set, rate: 5/s, mix: {add: 100%, read: 0%}}
time: {run: 10s, recover: 60s}
faults:
  - {at: 8s, crash: all, restart_after: 1s}
check: [set]
expect: violation
seeds: 1..10
