# Values of any type survive the crash of the leader.
sim: 1
nodes: {count: 3, run: keeper}
clients: {count: 1, timeout: 2s}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = "hello world"}
  - {perform: 'write y = [1, "two", true]'}
  - {crash: leader}
  - {perform: read x, result: "hello world"}
  - {perform: read y, result: [1, "two", true]}
  - {perform: cas x "goodbye" -> 7, result: fail}
  - {perform: cas x "hello world" -> 7}
  - {perform: read x, result: 7}
check: [linearizable, invariants]
