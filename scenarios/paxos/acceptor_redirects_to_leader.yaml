# A non-leader rejects a request as not executed, so even a client without retries tries elsewhere.
sim: 1
scenario: acceptor_redirects_to_leader
about: >-
  c1 contacts n2 first.
nodes: {count: 3, run: paxos}
clients: {count: 1, timeout: 1s, retries: false}
time: {run: 2s, recover: 0s}
override: {n1/random/leader_timeout/1: 100ms}
steps:
  - {wait: 500ms}
  - {perform: write x = 1, client: c1}
check:
  - invariants
expect: pass
seeds: 1..10
