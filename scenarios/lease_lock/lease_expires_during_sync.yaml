# A lease that expires and is reassigned while its token is being synced is never granted.
sim: 1
scenario: lease_expires_during_sync
nodes: {count: 2, run: lease_lock, settings: {lease: 20ms}}
clients: {count: 2, timeout: 1s, retries: false}
time: {run: 1s, recover: 0s}
steps:
  - {wait: 400ms}  # for the election
  - {stall: n1, for: 60ms}
  - {begin: acquire x, client: c1}
  - {wait: 30ms}
  - {perform: acquire x, client: c2, result: 2}
  - {await: c1, result: {fail: somebody else has it}}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..10
