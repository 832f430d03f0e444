# Without a prepare-to-commit phase, participants that take over can abort a committed transaction.
sim: 1
scenario: skip_prepare_to_commit
about: >-
  The broken variant omits the rule that no participant commits until all are prepared to commit. n1
  commits and then crashes, as does the coordinator. The other participants are still waiting and
  have no evidence of the commit.
nodes:
  count: 3
  run: atomic_commit
  variant: skip_prepare_to_commit
  settings: {protocol: three_phase}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {drop: Commit, from: c1, to: n2}
  - {drop: Commit, from: c1, to: n3}
  - {begin: [write x = 1, write y = 2, write z = 3], client: c1}
  - {until: {delivered: Commit, to: n1}}
  - {wait: 20ms}
  - {crash: n1, id: down}
  - {wait: 2s}
  - {end: down}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..10
