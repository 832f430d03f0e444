# A cleaner that has exited loses nothing, so only a liveness property detects it.
sim: 1
scenario: cleaner_exits
about: >-
  The clients see a correct log, but it grows without bound. Operators of Kafka therefore monitor
  the time since the cleaner's last run.
nodes:
  count: 3
  run: kafka
  variant: cleaner_exits
  settings: {partitions: 1, cleanup: compact}
clients: {count: 2, timeout: 3s}
workload: {kind: log, rate: 10/s, keys: 1}
time: {run: 3s}
expect: {violation: obsolete-records-are-removed}
seeds: 1..3
