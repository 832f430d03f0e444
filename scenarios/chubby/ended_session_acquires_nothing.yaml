# A request that arrives after the end of its session has no effect.
sim: 1
scenario: ended_session_acquires_nothing
nodes: {count: 3, run: chubby, settings: {lock_delay: 3s}}
clients: {count: 2, timeout: 3s}
workload: {kind: lock}
time: {run: 6s, recover: 0s}
steps:
  - {perform: acquire y, client: c1, result: 1}
  - {hold: Acquire, from: c1, nth: 1}
  - {begin: acquire x, client: c1}
  - {until: {held: Acquire}}
  - {crash: c1}
  - {wait: 2s}
  - {deliver: Acquire, from: c1}
  - {wait: 100ms}
  - {perform: acquire x, client: c2, result: 1}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..5
