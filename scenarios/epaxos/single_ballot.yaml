# The error that Sutra (2020) found in the published protocol. n1 accepts a proposal in ballot 0 and
# then promises higher ballots, so that its proposal seems newer than the committed one.
sim: 1
scenario: single_ballot
nodes:
  count: 3
  run: epaxos
  variant: single_ballot
  settings: {recovery_timeout: 200ms..200ms}
clients: {count: 2, timeout: 2s, retries: false}
time: {run: 2s, recover: 2s}
steps:
  - {isolate: n1, id: cut}
  - {perform: write x = 1, client: c2, through: n2}
  - {wait: 10ms}
  - {end: cut}
  - {drop: Accept, from: n1, nth: all, id: accepts}
  - {begin: write x = 2, client: c1, through: n1}  # a conflict: only n1 accepts it
  - {wait: 20ms}
  - {isolate: n1, id: alone}
  - {end: accepts}
  - {drop: Prepare, from: n2, nth: all}
  - {until: {failpoint: decided, node: n3}}  # n2 and n3 have accepted a no-op
  - {crash: n3}
  - {crash: n2, for: 700ms}
  - {wait: 700ms}  # each failed recovery raises the ballot of n1
  - {end: alone}
  - {wait: 600ms}
check: [invariants]
expect: {violation: agreement}
seeds: 1..5
