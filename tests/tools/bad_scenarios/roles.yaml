# Roles must be among those that the protocol declares.
sim: 1
nodes: {count: 3, run: registers}
faults:
  - {at: 1s, isolate: leader}
  - {at: 2s, crash: {role: teller}}
  - {at: 3s, pause: c3}
steps:
  - {until: {role: keepr}}
  - {perform: cas x 1 -> 2}
