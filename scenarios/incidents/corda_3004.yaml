# A notary rejects the late retry of a transaction that it has already signed.
sim: 1
scenario: corda_3004
about: >-
  Corda, 2018 (ENT-1540): the notary checked a transaction's time window before it passed the inputs
  to the uniqueness provider. A transaction whose window had expired was therefore rejected even if
  it had already been notarized, which violates idempotency. Here crashes delay the retries, and the
  payer is left with states that the notary has consumed.
  Reported as github.com/corda/corda/pull/3004.
nodes: {count: 3, run: corda, variant: time_window_before_retry, settings: {time_window: 500ms}}
clients: {count: 3, timeout: 1s}
workload: {kind: bank, rate: 20/s, mix: {read: 0%, transfer: 100%}}
time: {run: 6s, recover: 1s}
faults:
  - {every: 1s..2s, crash: party.any, for: 700ms}
check:
  - invariant: ledger-settles
expect: {violation: ledger-settles}
seeds: 1..50
