# A writer that does not query the greatest tag writes with a stale tag, and its value is lost.
sim: 1
scenario: write_without_read
about: >-
  The broken variant omits the rule that a write begins with a query phase. A local counter is
  enough for a single writer, as in the 1995 ABD paper, but not for multiple writers.
nodes: {count: 3, run: abd, variant: write_without_read}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 3s, recover: 1s}
expect: {violation: tags-follow-real-time}
seeds: 1..5
