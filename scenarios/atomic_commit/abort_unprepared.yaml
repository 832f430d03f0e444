# If a surrogate coordinator aborts without a prepare-to-abort phase, the others can still commit.
sim: 1
scenario: abort_unprepared
about: >-
  Same steps as two_takeovers. The broken variant omits the rule that an abort requires a quorum of
  participants that are prepared to abort.
nodes:
  count: 3
  run: atomic_commit
  variant: abort_unprepared
  settings: {protocol: quorum}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {hold: PrepareToCommit, from: c1, id: late}
  - {drop: Abort, from: n1, to: n2}
  - {drop: Abort, from: n1, to: n3}
  - {begin: [write x = 1, write y = 2, write z = 3], client: c1}
  - {until: {held: PrepareToCommit, nth: 3}}
  - {crash: c1}
  - {until: {sent: Abort, from: n1}}
  - {wait: 20ms}
  - {crash: n1, id: first}
  - {end: late}
  - {wait: 2s}
  - {end: first}
  - {wait: 1s}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..10
