# Row locks that are held until the transaction ends are enough when the set of rows is fixed.
sim: 1
scenario: repeatable_read_keeps_rows
about: >-
  Registers are rows that always exist. For registers, repeatable_read is serializable.
nodes: {count: 1, run: isolation, settings: {isolation: repeatable_read}}
clients: {count: 4, timeout: 2s}
workload: {kind: rw-register, rate: 30/s}
time: {run: 5s, recover: 1s}
check:
  - serializable
expect: pass
seeds: 1..10
