# A plain write loses to an earlier lightweight transaction whose ballot is ahead of its clock.
sim: 1
scenario: plain_write_after_cas_is_lost
about: >-
  The protocol is unmodified. The update of the cas has its ballot as its timestamp, which comes
  from the clock of n1. The plain write has a timestamp from the clock of the client.
nodes:
  count: 3
  run: cassandra
  settings: {write: quorum}
clients: {count: 1, retries: false}
clocks: [{node: n1, offset: 100ms}]
time: {run: 3s, recover: 1s}
steps:
  - {perform: write x = 1, through: n1}
  - {perform: cas x 1 -> 2, through: n1}
  - {perform: write x = 3, through: n1}
  - {perform: read x, through: n1, result: any}
check: [linearizable, invariants]
expect: {violation: linearizable}
seeds: 1..3
