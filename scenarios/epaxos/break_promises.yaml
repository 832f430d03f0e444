# Replicas n2 and n3 recover an instance as a no-op, and n2 then votes for its delayed Accept of
# ballot 0.
sim: 1
scenario: break_promises
nodes:
  count: 3
  run: epaxos
  variant: break_promises
  settings: {recovery_timeout: 200ms..200ms, round_timeout: 1s}
clients: {count: 2, timeout: 2s, retries: false}
time: {run: 2s, recover: 2s}
steps:
  - {isolate: n1, id: cut}
  - {perform: write x = 1, client: c2, through: n2}
  - {wait: 10ms}
  - {end: cut}
  - {hold: Accept, from: n1, nth: all, id: accepts}
  - {begin: write x = 2, client: c1, through: n1}
  - {drop: Prepare, from: n1, nth: all}
  - {drop: Prepare, to: n1, nth: all}
  - {drop: Prepare, from: n2, nth: all}
  - {until: {failpoint: decided, node: n3}}
  - {crash: n3}
  - {end: accepts}
  - {wait: 100ms}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
