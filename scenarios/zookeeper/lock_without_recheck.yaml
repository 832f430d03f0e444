# A client that takes the lock whenever its predecessor leaves the queue violates mutual exclusion.
sim: 1
scenario: lock_without_recheck
about: >-
  The broken variant omits the rule that a client checks that it is first in the queue after its
  watch fires. Here the predecessor leaves without ever having held the lock.
nodes: {count: 3, run: zookeeper, variant: lock_without_recheck}
clients: {count: 3, timeout: 10s}
workload: {kind: lock}
time: {run: 20s, recover: 1s}
steps:
  - {until: {role: leader}}
  - {perform: acquire x, client: c1, result: 1}
  - {begin: acquire x, client: c2}
  - {wait: 100ms}
  - {hold: Request, from: c3, nth: 3, id: watch}  # request 1 creates a znode, 2 reads the queue
  - {begin: acquire x, client: c3}
  - {until: {held: Request, from: c3}}
  - {hold: Request, from: c3, id: again}
  - {crash: c2}
  - {wait: 2s}
  - {end: watch}
  - {end: again}
  - {await: c3, result: 3}
check:
  - mutex: {model: mutex}
expect: {violation: MTX001}
seeds: 1..10
