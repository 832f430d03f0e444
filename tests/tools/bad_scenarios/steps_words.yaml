sim: 1
nodes: {count: 3, run: raft}
steps:
  - {client: c1, perfrom: read x}
  - {perform: read x, begin: read x}
  - {}
  - crash n1
  - {crash: n1, at: 3s}
  - {perform: read x, clients: c1}
  - {begin: read x, client: c2, result: 1}
  - {until: {hold: AppendEntries}}
  - {until: held}
  - {until: {failpoint: appended, from: n1}}
