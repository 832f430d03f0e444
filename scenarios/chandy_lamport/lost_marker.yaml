# A single lost marker prevents a snapshot from completing.
sim: 1
scenario: lost_marker
about: >-
  Only the first marker from n1 to n2 is lost.
nodes:
  count: 4
  run: chandy_lamport
network: {latency: 1ms..20ms, fifo: true}
time: {run: 3s, recover: 3s}
override: {net/n1>n2/Marker/1/lost: true}
expect: {violation: snapshots-complete}
seeds: 1..3
