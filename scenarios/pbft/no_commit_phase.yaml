# Only n4 prepares a request, and executes it. The next view starts without n4.
sim: 1
scenario: no_commit_phase
nodes: {count: 4, run: pbft, variant: no_commit_phase}
clients: {count: 2, timeout: 2s}
time: {run: 2s, recover: 500ms}
steps:
  - {drop: Request, from: n1, nth: all}
  - {hold: Prepare, nth: all, id: prepares}
  - {begin: write x = 1, client: c1, through: n1}
  - {deliver: Prepare, from: n2, to: n4}
  - {wait: 20ms}
  - {isolate: n4}
  - {begin: write x = 2, client: c2}
  - {until: {role: primary, node: n2}}
  - {end: prepares}
  - {wait: 300ms}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
