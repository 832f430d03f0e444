# Three nodes take concurrent additions, each from its own client. Five seconds later, all must return the correct sum. No messages are lost.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 3, timeout: 1s}
network: {latency: 50ms}
workload: {kind: counter, rate: 5/s, final_reads: all}
time: {run: 3s, recover: 10s}
check: [{counter: {model: eventual}}, {available: {at_least: 99%}}, {cost: {latency: {max: 900ms}}}]
limits: {events: 20000}
seeds: 1..2
