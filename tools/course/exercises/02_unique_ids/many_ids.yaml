# Two nodes generate more than a thousand ids each.
sim: 1
nodes: {count: 2, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 1s}
workload: {kind: unique-ids, rate: 400/s}
time: {run: 5s, recover: 0s}
check: [unique-ids, {goodput: {at_least: 90%}}, {available: {outage_at_most: 1s}}]
seeds: 1..1
