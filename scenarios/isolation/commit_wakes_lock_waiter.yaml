# A transaction that waits for a lock proceeds as soon as the holder commits.
sim: 1
scenario: commit_wakes_lock_waiter
about: >-
  The clients' timeout is shorter than lock_poll_timeout, so the read of c2 succeeds only if the
  commit of c1 wakes it up.
nodes:
  count: 1
  run: isolation
  settings: {lock_poll_timeout: 1s, rpc_timeout: 2s, idle_timeout: 4s}
clients: {count: 2, timeout: 500ms, retries: false}
workload: {kind: rw-register}
time: {run: 3s, recover: 1s}
steps:
  - {wait: 500ms}
  - {hold: Commit, from: c1, id: late}
  - {begin: [write x = 1], client: c1}
  - {until: {held: Commit, from: c1}}
  - {begin: [read x], client: c2}
  - {wait: 100ms}
  - {end: late}
  - {await: c1}
  - {await: c2, result: [1]}
check:
  - invariants
  - strict-serializable
expect: pass
seeds: 1..10
