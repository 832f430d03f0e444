# A region server that has been declared dead starts a new log.
sim: 1
scenario: hbase_2312
about: >-
  HBase: possible data loss when a region server pauses for garbage collection while it rolls its
  log. The master declares it dead and starts to split its logs. The server wakes up, creates a new
  log that the master has not seen, and appends an edit, which is lost. The fix makes a roll fail
  once splitting has begun. Here the server also hears late from ZooKeeper, which widens the window.
  Reported as issues.apache.org/jira/browse/HBASE-2312.
nodes:
  count: 3
  run: hbase
  variant: roll_without_check
  settings: {roll_after: 3, session_timeout: 300ms}
clients: {count: 3, timeout: 2s}
workload: {kind: register, rate: 2/s, keys: 1, mix: {write: 100%}}
time: {run: 5s, recover: 1s}
faults:  # the seed determines when the clients write, and which of them still use n2
  - {at: {failpoint: log_full, node: n2}, pause: n2, for: 600ms}
  - {at: {failpoint: log_full, node: n2}, drop: Response, to: n2, nth: all, for: 2s}
check: [invariants]
expect: {violation: old-server-is-fenced}
seeds: 1..100
