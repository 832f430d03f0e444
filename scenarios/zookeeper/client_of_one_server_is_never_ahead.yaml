# A client that has seen exactly the server's last zxid does not count as ahead of it.
sim: 1
scenario: client_of_one_server_is_never_ahead
about: >-
  The negative control for monotonic_reads_across_servers, which relies on client-was-ahead to show
  that a server had to catch up. Here that property must never hold.
nodes: {count: 1, run: zookeeper, settings: {reads: local}}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 0s}
steps:
  - {perform: write x = 1}
  - {perform: read x, result: 1}
check:
  - invariant: client-was-ahead
expect: inconclusive
seeds: 1..10
