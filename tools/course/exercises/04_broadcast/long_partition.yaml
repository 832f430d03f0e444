# n1 is cut off for eight seconds. Its replies are lost for two more seconds, so its peers resend values that it has.
sim: 1
nodes: {count: 5, exec: [python3, server.py], settings: {services: none}}
clients: {count: 5, timeout: 1s}
network: {latency: 5ms..100ms}
workload: {kind: broadcast, rate: 1/s, mix: {read: 0%, add: 100%}, final_reads: all}
time: {run: 10s, recover: 10s}
faults:
  - {at: 0s, isolate: n1, for: 8s}
  - {at: 8s, one_way: {from: [n1], to: [n2, n3, n4, n5]}, for: 2s}
check: [set-full, convergence]
limits: {events: 100000}
