# A client that ignores the delay of a KeepAlive reply has a longer lease than the master assumes.
sim: 1
scenario: lease_counted_from_reply
nodes: {count: 3, run: chubby, variant: lease_counted_from_reply}
clients: {count: 2, timeout: 3s}
time: {run: 4s, recover: 0s}
steps:
  - {perform: write x = 1, client: c2}
  - {perform: read x, client: c1, result: 1}
  - {hold: Lease, to: c1, nth: 1}
  - {until: {held: Lease}}
  - {drop: KeepAlive, from: c1, nth: all}
  - {wait: 150ms}
  - {deliver: Lease, to: c1}
  - {perform: write x = 2, client: c2}
  - {perform: read x, client: c1, result: 1}
check:
  - linearizable
expect: {violation: LIN001}
seeds: 1..5
