# An order waits for its payment, but not for its confirmation mail. Orders succeed while the mail
# service is down, and the mails follow when it returns.
sim: 1
scenario: mail_is_asynchronous
services:
  orders:
    workers: 10
    calls:
      payments: {timeout: 200ms}
      mail: {mode: async, timeout: 200ms, retries: 10, backoff: {max: 2s, jitter: equal}}
  payments: {workers: 4, service_time: 5ms..15ms}
  mail: {workers: 4, service_time: 5ms..15ms}
requests:
  order: {timeout: 500ms}
workload: {arrivals: {rate: 50/s, process: uniform}}
time: {run: 10s, recover: 5s}
faults:
  - {at: 2s, crash: mail, for: 5s}
check:
  - goodput: {at_least: 100%, within: 50ms}
  - invariants
expect: pass
seeds: 1..5
