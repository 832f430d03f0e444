sim: 1
nodes: {count: 3, run: raft}
clients: {count: 2}
steps:
  - {perform: read x, client: c3}
  - {perform: read x, client: c1, through: n4}
  - {hold: AppendEntry, from: n1}
  - {drop: AppendEntries, from: n1, to: n9}
  - {deliver: RequestVotes, to: c1}
  - {until: {failpoint: apended}}
  - {end: s4}
  - {crash: n1, id: first}
  - {end: frist}
  - {operator: transfre, to: n2}
  - {drop: AppendEntries, nth: 0}
  - {wait: 10}
  - {operator: transfer, to: [n1], await: maybe}
