# Half of the operations are broadcasts, and half are reads. No messages are lost.
sim: 1
nodes: {count: 5, exec: [python3, server.py], settings: {services: none}}
clients: {count: 5, timeout: 1s}
network: {latency: 20ms}
workload: {kind: broadcast, rate: 10/s, final_reads: none}
time: {run: 16s, recover: 0s}
check:
  - cost: {messages_per_op: 12, stable_latency: {p50: 2s}}
limits: {events: 100000}
