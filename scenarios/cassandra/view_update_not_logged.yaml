# All base replicas restart before they have updated the view.
sim: 1
scenario: view_update_not_logged
nodes:
  count: 3
  run: cassandra
  variant: view_update_not_logged
  settings: {read: quorum, write: quorum, view: on}
clients: {count: 1, retries: false}
time: {run: 3s, recover: 1s}
steps:
  - {perform: write x = 1}
  - {wait: 50ms}
  - {crash: all, for: 100ms}
check: [invariants]
expect: {violation: view-matches-base}
seeds: 1..3
