# A write that is added to a hint during its handoff must not be removed with it.
sim: 1
scenario: handoff_drops_new_hint
about: >-
  The broken variant omits the rule that a hint is removed only if it is unchanged. A fallback
  accepts the second write while it waits for the replica to acknowledge the first.
nodes:
  count: 5
  run: lww_quorum
  variant: handoff_drops_new_hint
  settings: {durable_hints: on, sloppy_quorum: on, n: 2, rpc_timeout: 1s, anti_entropy: 0s}
clients: {count: 2, timeout: 2s}
time: {run: 20s, recover: 5s}
steps:
  - {hold: Keep, from: n1}
  - {hold: Kept, id: late}
  - {begin: write x = 1, client: c1, through: n1}
  - {wait: 500ms}
  - {perform: write x = 2, client: c2, through: n1}
  - {end: late}
  - {await: c1}
  - {wait: 100ms}
check:
  - invariant: hints-are-durable
expect: {violation: hints-are-durable}
seeds: 1..5
