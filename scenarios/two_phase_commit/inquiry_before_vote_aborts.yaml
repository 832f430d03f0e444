# A participant that is asked for the outcome before it has voted aborts, and never votes yes later.
sim: 1
scenario: inquiry_before_vote_aborts
about: >-
  The coordinator n1 is paused while its vote request to n3 is in flight. n2 is in doubt and asks
  n3, learns that n3 will not vote yes, and aborts. The delayed request must then get a no. (n2
  restarts earlier in the run so that the two participants do not inquire at the same time.)
nodes: {count: 3, run: two_phase_commit, settings: {roles: separate}}
clients: {count: 2, timeout: 5s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
faults:
  - {at: 500ms, crash: n2, for: 320ms}
steps:
  - {wait: 3s}
  - {hold: Prepare, from: n1, to: n3, nth: 1}
  - {begin: [write x = 1, write y = 2], client: c1}
  - {until: {failpoint: voted_yes, node: n2}}
  - {pause: n1, id: still, clocks: freeze}
  - {until: {delivered: Inquire, to: n3}}
  - {deliver: Prepare, to: n3}
  - {wait: 1s}
  - {end: still}
  - {await: c1, result: fail}
  - {perform: [read x, read y], client: c2, result: [nil, nil]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
