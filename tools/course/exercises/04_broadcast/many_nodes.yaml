# Five nodes receive values, each from its own client. Five seconds later, all five must agree. No messages are lost.
sim: 1
nodes: {count: 5, exec: [python3, server.py], settings: {services: none}}
clients: {count: 5, timeout: 1s}
workload: {kind: broadcast, rate: 4/s, mix: {read: 0%, add: 100%}, final_reads: all}
time: {run: 2s, recover: 10s}
check: [set-full, convergence, {available: {at_least: 99%}}, {cost: {latency: {max: 900ms}}}]
limits: {events: 20000}
seeds: 1..2
