# An order fails at each of its steps in turn, and the earlier steps are compensated. The last order
# completes. See Raptis, Distributed Systems for Practitioners, figure 27.
sim: 1
scenario: figure_27_order
nodes:
  ids: [card, inventory, shipping, invoice]
  run: saga
  settings: {rejections: 0%}
clients: {count: 1, timeout: 3s}
time: {run: 4s, recover: 1s}
steps:
  - {operator: reject, at: card}
  - {perform: add book 1, result: {fail: rejected}}
  - {operator: reject, at: inventory}
  - {perform: add book 1, result: {fail: rejected}}
  - {operator: reject, at: shipping}
  - {perform: add book 1, result: {fail: rejected}}
  - {operator: reject, at: invoice}
  - {perform: add book 1, result: {fail: rejected}}
  - {perform: add book 1}
  - {perform: read book, through: card, result: 1}
  - {perform: read book, through: inventory, result: 1}
  - {perform: read book, through: shipping, result: 1}
  - {perform: read book, through: invoice, result: 1}
check: [invariants]
expect: pass
seeds: 1..5
