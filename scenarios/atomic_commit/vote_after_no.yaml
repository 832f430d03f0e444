# A participant that votes yes after it has reported an abort reverses its decision.
sim: 1
scenario: vote_after_no
about: >-
  The broken variant omits the rule that a participant that has reported an abort never votes yes
  later. n1 takes over too early, because the coordinator's timeout is longer than the protocol
  allows. The delayed vote request arrives afterwards.
nodes:
  count: 3
  run: atomic_commit
  variant: vote_after_no
  settings: {protocol: three_phase, rpc_timeout: 5s}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {hold: Prepare, from: c1, to: n2, id: late}
  - {begin: [write x = 1, write y = 2], client: c1}
  - {until: {sent: Abort, from: n1}}
  - {wait: 20ms}
  - {end: late}
  - {await: c1, result: any}
check:
  - invariant: no-reversal
expect: {violation: no-reversal}
seeds: 1..10
