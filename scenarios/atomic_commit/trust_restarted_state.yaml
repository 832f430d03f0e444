# A restarted participant that decides alone commits a transaction that the others have aborted.
sim: 1
scenario: trust_restarted_state
about: >-
  Same steps as restarted_participant_waits. The broken variant omits the rule that a restarted
  participant decides only if all participants respond.
nodes:
  count: 3
  run: atomic_commit
  variant: trust_restarted_state
  settings: {protocol: three_phase}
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
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..10
