# Half of the operations are additions, and half are reads. No messages are lost.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 3, timeout: 1s}
network: {latency: 20ms}
workload: {kind: counter, rate: 20/s, subtract_max: 5, final_reads: none}
time: {run: 5s, recover: 0s}
check:
  - cost: {messages_per_op: 8, bytes_per_op: 1000}
limits: {events: 50000}
