# Like search.yaml, with two groups of three nodes.
sim: 1
nodes:
  ids: [red1, blue1, red2, blue2, red3, blue3, controller]
  exec: [python3, server.py]
  settings: {services: none, properties: shards}
clients: {count: 4, timeout: 500ms}
network: {latency: 1ms..3ms}
workload: {kind: register, rate: 5/s, keys: 6}
time: {run: 4s, recover: 2s}
faults:
  - {every: 300ms..800ms, random: [crash, partition, duplicate], for: 50ms..600ms}
steps:
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "red", "blue", "red"]}', timeout: 30s}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["red", "blue", "red", "blue"]}', timeout: 30s}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "blue", "red", "red"]}', timeout: 30s}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["red", "blue", "blue", "blue"]}', timeout: 30s}
check: [linearizable, invariants]
