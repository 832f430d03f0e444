# In the example graph, `api` on n1 has two workers. The fifth request waits in the queue for most
# of its 250 ms, and then calls the database as if it had just arrived.
sim: 1
scenario: deadline_ignores_queue
about: The time in the queue is not deducted from the deadline.
nodes: {count: 3, run: services, variant: deadline_ignores_queue}
clients: {count: 5}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 100ms}
  - {slow_node: n2, by: 38ms}
  - {slow_node: n3, by: 38ms}
  - {begin: request x, client: c1}
  - {begin: request x, client: c2}
  - {begin: request x, client: c3}
  - {begin: request x, client: c4}
  - {begin: request x, client: c5}
  - {wait: 1s}
check: [invariants]
expect: {violation: calls-within-deadline}
seeds: 1..5
