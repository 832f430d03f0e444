# A leader that counts sent entries as replicated commits entries that no follower has.
sim: 1
scenario: match_without_ack
about: >-
  The broken variant omits the rule that matchIndex advances only on a follower's response (Raft
  paper, figure 2). With pipelining, it is tempting to advance it when a message is sent. Here the
  network loses some messages, and leaders crash.
nodes: {count: 3, run: raft, variant: match_without_ack, settings: {pipeline: 4}}
clients: {count: 3, timeout: 1s}
network: {latency: 2ms..10ms, loss: 5%}
workload: {kind: register, rate: 40/s, keys: 1, mix: {read: 20%, write: 80%, cas: 0%}}
time: {run: 5s, recover: 1s}
faults:
  - {every: 300ms..800ms, random: [crash, isolate], for: 100ms..500ms, max_down: minority}
check:
  - invariant: leader-completeness
expect: {violation: leader-completeness}
seeds: 1..20
