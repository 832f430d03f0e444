# A client that pauses for longer than its lease overwrites the next lock holder's write.
sim: 1
scenario: redislock_93
about: >-
  redislock, 2026, from a proposal rather than an outage: a client pauses for longer than its lease,
  another client acquires the lock and writes, and the first client resumes and overwrites that
  write. The lock issued no fencing token (a number that increases with each holder) with which a
  store could reject the first client. The library can now issue one. Here tokens exist, but the
  store does not compare them. Reported as github.com/bsm/redislock/issues/93.
nodes: {count: 2, run: lease_lock, variant: writes_without_fence, settings: {lease: 300ms}}
clients: {count: 4, timeout: 1s}
workload: {kind: lock, rate: 20/s, keys: 2}
time: {run: 10s, recover: 2s}
faults:
  - {every: 500ms..2s, random: [pause], among: clients, for: 100ms..2s, max_down: all}
check:
  - invariants
expect: violation
seeds: 1..1000
