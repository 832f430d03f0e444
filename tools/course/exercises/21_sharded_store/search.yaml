# The starting point of `sim fuzz`, which varies the clients, the network and the faults, and sends these configurations
# at random times and in random order.
sim: 1
nodes:
  ids: [red1, blue1, green1, controller]
  exec: [python3, server.py]
  settings: {services: none, properties: shards}
clients: {count: 4, timeout: 500ms}
network: {latency: 1ms..3ms}
workload: {kind: register, rate: 8/s, keys: 6}
time: {run: 4s, recover: 2s}
faults:
  - {every: 300ms..800ms, random: [crash, partition, duplicate], for: 50ms..600ms}
steps:
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "green", "red", "blue"]}', timeout: 30s}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["green", "blue", "red", "red"]}', timeout: 30s}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["red", "red", "blue", "green"]}', timeout: 30s}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "blue", "green", "green"]}', timeout: 30s}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["red", "green", "blue", "red"]}', timeout: 30s}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["green", "red", "red", "blue"]}', timeout: 30s}
check: [linearizable, invariants]
