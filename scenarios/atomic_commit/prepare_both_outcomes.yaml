# Participants that prepare to abort and then to commit let two leaders reach opposite outcomes.
sim: 1
scenario: prepare_both_outcomes
about: >-
  Same steps as two_takeovers. The broken variant omits the rule that a participant that is prepared
  for one outcome never prepares for the other.
nodes:
  count: 3
  run: atomic_commit
  variant: prepare_both_outcomes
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
