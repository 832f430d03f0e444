# A coordinator that treats a timeout as yes commits without the vote of a crashed participant.
sim: 1
scenario: timeout_is_yes
about: >-
  The broken variant omits the rule that a missing vote does not count as yes.
nodes:
  count: 3
  run: atomic_commit
  variant: timeout_is_yes
  settings: {protocol: three_phase}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {crash: n3, id: down}
  - {perform: [write x = 1, write z = 3], client: c1, result: any}
  - {end: down}
  - {wait: 1s}
check:
  - invariant: commit-needs-every-yes
expect: {violation: commit-needs-every-yes}
seeds: 1..10
