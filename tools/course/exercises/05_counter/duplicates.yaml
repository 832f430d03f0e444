# Messages between nodes are reordered, and half of them are duplicated. Client messages are not affected.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 6, timeout: 1s}
workload: {kind: counter, rate: 5/s, mix: {read: 0%, add: 100%}, final_reads: all}
time: {run: 2s, recover: 10s}
faults:
  - {at: 0s, duplicate: 50%, link: n1>n2}
  - {at: 0s, slow: 1ms..500ms, link: n1>n2}
  - {at: 0s, duplicate: 50%, link: n1>n3}
  - {at: 0s, slow: 1ms..500ms, link: n1>n3}
  - {at: 0s, duplicate: 50%, link: n2>n1}
  - {at: 0s, slow: 1ms..500ms, link: n2>n1}
  - {at: 0s, duplicate: 50%, link: n2>n3}
  - {at: 0s, slow: 1ms..500ms, link: n2>n3}
  - {at: 0s, duplicate: 50%, link: n3>n1}
  - {at: 0s, slow: 1ms..500ms, link: n3>n1}
  - {at: 0s, duplicate: 50%, link: n3>n2}
  - {at: 0s, slow: 1ms..500ms, link: n3>n2}
check: [{counter: {model: eventual}}]
limits: {events: 20000}
seeds: 1..2
