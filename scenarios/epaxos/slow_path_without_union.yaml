# Replica n1 has missed the first write and ignores the replicas that report it, so neither write
# depends on the other.
sim: 1
scenario: slow_path_without_union
nodes:
  count: 3
  run: epaxos
  variant: slow_path_without_union
  settings: {recovery_timeout: 200ms..200ms}
clients: {count: 2, timeout: 2s, retries: false}
time: {run: 2s, recover: 2s}
steps:
  - {isolate: n1, id: cut}
  - {perform: write x = 1, through: n2}
  - {wait: 10ms}
  - {end: cut}
  - {perform: write x = 2, through: n1}
check: [invariants]
expect: {violation: execution-consistency}
seeds: 1..5
