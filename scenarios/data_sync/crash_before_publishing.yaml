# An application that publishes after its commit loses the event in a crash.
sim: 1
scenario: crash_before_publishing
about: >-
  The application crashes between its commit and its message to the broker, and the client does not
  retry.
nodes:
  count: 2
  run: data_sync
  settings: {sync: dual_write, second_write: event}
clients: {count: 1, timeout: 1s, retries: false}
time: {run: 3s, recover: 1s}
steps:
  - {perform: write x = 1}
  - {begin: write x = 2, through: n1}
  - {until: {failpoint: committed}}
  - {crash: n1, for: 100ms}
  - {await: c1, result: info}
check:
  - invariant: changes-are-published
  - invariant: views-converge
expect: {violation: changes-are-published}
seeds: 1..3
