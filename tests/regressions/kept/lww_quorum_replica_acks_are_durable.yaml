# replica-acks-are-durable: n1 no longer has write 1 of process 1 (1) of x, which it had acknowledged
# Kept 2026-12-23 with sim 0.1.0, of store_without_sync@1.
# Run it: sim run tests/regressions/kept/lww_quorum_replica_acks_are_durable.yaml
sim: 1
scenario: lww_quorum_replica_acks_are_durable
nodes:
  ids: [n1, n2]
  run: lww_quorum
  variant: store_without_sync
clients: {count: 1, timeout: 1s, retries: true}
workload:
  kind: register
  mix: {read: 30%, write: 70%, cas: 0%}
  final_reads: none
  operations: 0
time: {run: 2s, recover: 0s}
faults:
  - {id: f1, at: 1500ms, crash: n1, disk: lose-unsynced, restart_after: 500ms}
steps:
  - {at: 1s, begin: write x = 1, client: c1}
check:
  - invariant: replica-acks-are-durable
guards:
  breaks: replica-acks-are-durable
  reached:
    - {fault: f1}
  runs: 46
randomness: none
