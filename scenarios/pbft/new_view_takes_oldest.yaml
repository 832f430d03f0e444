# One request is prepared in view 0 and another is committed in view 1. View 2 revives the first.
sim: 1
scenario: new_view_takes_oldest
nodes: {count: 4, run: pbft, variant: new_view_takes_oldest}
clients: {count: 2, timeout: 2s}
time: {run: 3s, recover: 500ms}
steps:
  - {drop: Request, from: n1, nth: all}
  - {drop: Transfer, nth: all}
  - {hold: Prepare, nth: all, id: prepares}
  - {begin: write x = 1, client: c1, through: n1}
  - {deliver: Prepare, from: n2, to: n4}  # only n4 prepares the write
  - {wait: 20ms}
  - {drop: Request, from: c1, nth: all}
  - {isolate: n4, id: cut}
  - {begin: write x = 2, client: c2}
  - {until: {role: primary, node: n2}}
  - {end: prepares}
  - {await: c2}
  - {wait: 20ms}
  - {crash: n2}
  - {end: cut}
  - {begin: write x = 3, client: c2}
  - {wait: 1500ms}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
