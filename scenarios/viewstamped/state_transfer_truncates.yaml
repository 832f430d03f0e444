# A backup truncates a committed write to fetch the log of view 2, and view 3 starts without it.
sim: 1
scenario: state_transfer_truncates
nodes: {count: 5, run: viewstamped, variant: state_transfer_truncates}
clients: {count: 2, timeout: 2s}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {one_way: {from: [n1], to: [n4, n5]}}
  - {perform: write x = 2, client: c1}  # n2 and n3 have it, but do not know that it is committed
  - {isolate: n1}
  - {drop: StartView, from: n2, nth: all}
  - {until: {failpoint: state_requested, node: n3}}
  - {isolate: n2}
  - {perform: read x, client: c2}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..5
