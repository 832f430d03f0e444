# A replica sends its log for view 2, crashes, and then acknowledges a write in view 1.
sim: 1
scenario: recovery_forgets_view
nodes: {count: 3, run: viewstamped, variant: recovery_forgets_view, settings: {log: memory}}
clients: {count: 2, timeout: 2s}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {drop: StartViewChange, from: n3, nth: all, id: votes}
  - {hold: DoViewChange, nth: all, id: logs}
  - {pause: n1, clocks: freeze, id: pause}
  - {until: {failpoint: view_promised, node: n3}}
  - {crash: n3, for: 10ms}
  - {end: pause}
  - {wait: 60ms}  # n3 recovers from n1 and n2, which are still in view 1
  - {drop: Prepare, to: n2, nth: all, id: prepares}
  - {begin: write x = 2, client: c1, through: n1}
  - {wait: 30ms}
  - {isolate: n1, for: 1s}
  - {end: prepares}
  - {end: votes}
  - {end: logs}
  - {perform: read x, client: c2}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..5
