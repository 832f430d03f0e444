# Without an idle timeout, the transaction of a crashed client holds its locks and blocks others.
sim: 1
scenario: no_idle_timeout
about: >-
  The broken variant omits the rule that the store aborts a transaction whose client has been silent
  for too long.
nodes:
  count: 1
  run: isolation
  variant: no_idle_timeout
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
  - invariant: idle-transactions-abort
expect: {violation: idle-transactions-abort}
seeds: 1..10
