# Without an idle timeout, the transaction of a crashed client holds its locks and blocks others.
sim: 1
scenario: wait_for_the_silent
about: >-
  The broken variant omits the rule that the store aborts a transaction whose client has been silent
  for too long.
nodes:
  count: 1
  run: isolation
  variant: wait_for_the_silent
  settings: {isolation: two_phase_locking}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 1s}
steps:
  - {wait: 1s}
  - {drop: Commit, from: c1}
  - {begin: [write x = 1], client: c1}
  - {until: {sent: Commit, from: c1}}
  - {crash: c1}
  - {perform: [read x], client: c2, result: fail}
check:
  - invariant: silent-ones-are-ended
expect: {violation: silent-ones-are-ended}
seeds: 1..10
