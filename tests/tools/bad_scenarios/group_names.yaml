sim: 1
nodes:
  - {name: db, count: 2, command: [server], after: proxy}
  - {name: db1, command: [server]}
  - {name: c, count: 1, command: [server]}
  - {name: a.b, command: [server]}
  - {name: proxy, count: 0, comand: [server]}
  - {command: [server]}
  - server
