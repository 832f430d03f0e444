# Lease reads are safe only if every server supports leases, because an old version votes too early.
sim: 1
scenario: leases_need_every_server
about: >-
  Each version is correct on its own. n1 and n2 are already upgraded, and n3 is not. See Raptis,
  Distributed Systems for Practitioners, section on compatibility patterns.
nodes:
  count: 3
  run: raft
  settings: {leases: on}
  versions:
    old: {settings: {leases: off}, nodes: [n3]}
clients: {count: 0}
time: {run: 10s, recover: 2s}
faults:
  - {at: 2s, one_way: {from: [n1], to: [n2]}, for: 2s}
check:
  - invariant: lease-excludes-others
expect: {violation: lease-excludes-others}
seeds: 1..20
