# A client that does not send its last seen log position can miss its own write on a lagging node.
sim: 1
scenario: ignore_client_position
about: >-
  The broken variant omits the rule that a client sends the last log position that it has seen, and
  the node waits until it has reached that position. See Raptis, Distributed Systems for
  Practitioners, section on FaunaDB.
nodes: {count: 4, run: calvin, variant: ignore_client_position, settings: {reads: snapshot}}
clients: {count: 4, timeout: 2s}
faults:
  - {every: 300ms..800ms, random: [one_way, isolate], lasts: 200ms..500ms}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - strong-session-serializable
expect: {violation: strong-session-serializable}
seeds: 1..20
