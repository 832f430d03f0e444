# One order completes and another fails at its last step. The final state is the same with
# `coordination: orchestration`. See Raptis, Distributed Systems for Practitioners, figure 88.
sim: 1
scenario: figure_88_choreography
nodes:
  ids: [stock, payment, shipping]
  run: saga
  settings: {coordination: choreography, rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {perform: add book 2}
  - {operator: reject, at: shipping}
  - {perform: add book 1, result: {fail: rejected}}
  - {perform: read book, through: stock, result: 2}
  - {perform: read book, through: payment, result: 2}
  - {perform: read book, through: shipping, result: 2}
check: [invariants]
expect: pass
seeds: 1..5
