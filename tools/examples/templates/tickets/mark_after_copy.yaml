# A seat is sold twice if it is marked as sold only after the sale has been replicated.
sim: 1
nodes: {count: 3, run: tickets, variant: mark_after_copy}
clients: {count: 4, timeout: 300ms}
workload: {kind: seats, rate: 50/s}
time: {run: 10s, recover: 2s}
check: [linearizable]
seeds: 1..100
expect: {violation: LIN000}
