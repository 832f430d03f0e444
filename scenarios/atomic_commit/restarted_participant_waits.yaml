# A restarted participant cannot know the outcome and waits until it can ask the others.
sim: 1
scenario: restarted_participant_waits
about: >-
  n1 is prepared to commit and crashes together with the coordinator. n2 and n3 abort and then
  crash. n1 restarts while they are still down.
nodes: {count: 3, run: atomic_commit, settings: {protocol: three_phase}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {drop: PrepareToCommit, from: c1, to: n2}
  - {drop: PrepareToCommit, from: c1, to: n3}
  - {begin: [write x = 1, write y = 2, write z = 3], client: c1}
  - {until: {sent: Standing, from: n1}}
  - {crash: c1}
  - {crash: n1, id: first}
  - {wait: 2s}
  - {crash: n2, id: second}
  - {crash: n3, id: third}
  - {end: first}
  - {wait: 2s}
  - {end: second}
  - {end: third}
  - {wait: 2s}
  - {perform: [read x, read y, read z], client: c2, result: [nil, nil, nil]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
