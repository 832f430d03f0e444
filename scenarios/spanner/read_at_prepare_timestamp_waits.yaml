# A read at exactly the prepare timestamp waits, because the commit timestamp may equal it.
sim: 1
scenario: read_at_prepare_timestamp_waits
about: >-
  The hybrid clock of c1 is behind, so c1 reads at the timestamp of its own commit, which the
  follower n3 knows only as prepared. See Corbett et al. 2012, section 4.1.3.
nodes: {count: 3, run: spanner, settings: {uncertainty: 0ms, inquiry_interval: 1s}}
clients: {count: 1, timeout: 1s}
clocks:
  - {node: c1, offset: -2s}
workload: {kind: rw-register}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 1s}
  - {begin: [write x = 1], client: c1}
  - {until: {failpoint: decision_logged}}
  - {hold: Accept, from: n1, id: unfinished}
  - {await: c1, result: ok}
  - {begin: [read x], client: c1, through: n3}
  - {wait: 100ms}
  - {end: unfinished}
  - {await: c1, result: [1]}
override: {n1/random/shard1.leader_timeout/1: 100ms}
check:
  - strong-session-serializable
  - invariants
expect: pass
seeds: 1..10
