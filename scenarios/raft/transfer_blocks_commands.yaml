# A leader accepts no commands during a leadership transfer until it knows that the transfer failed.
sim: 1
scenario: transfer_blocks_commands
about: >-
  Otherwise the transfer target would fall behind and lose the election.
nodes: {count: 3, run: raft}
clients: {count: 1, timeout: 50ms}
network: {latency: 1ms}
disk: {sync: 1ms}
override:
  n1/random/election_timeout/1: 100ms
time: {run: 8s, recover: 0s}
steps:
  - {wait: 1s}
  - {drop: TimeoutNow, nth: all}
  - {operator: transfer, to: n2, await: false}
  - {until: {failpoint: leadership_offered}}
  - {perform: write x = 1, client: c1, through: n1, result: info}
  - {await: operator, result: fail}
  - {perform: write x = 2, client: c1, through: n1}
check:
  - invariants
expect: pass
seeds: 1..10
