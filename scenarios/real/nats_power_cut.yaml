# NATS JetStream loses acknowledged messages when all three replicas lose power together.
# Control: --set 'faults=[{at: 40s, kill: all, for: 1s}]' --set expect=pass
sim: 1
scenario: nats_power_cut
about: >-
  Unmodified NATS. A replica acknowledges a message that is only in its page cache (nats-server
  issue 7564). The page cache outlives a killed process, but not a power cut. The cut comes
  after the kernel has written the stream's definition back; an earlier one loses the whole stream.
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
workload: {kind: set, rate: 2/s, mix: {add: 100%, read: 0%}}
time: {run: 42s, recover: 40s}
faults:
  - {at: 40s, crash: all, disk: lose-unsynced, for: 1s}
check: [set]
expect: {violation: set}
seeds: 1..10
