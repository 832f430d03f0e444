# With vertical partitioning, reading a whole row takes several servers.
sim: 1
scenario: vertical_partitioning
about: >-
  The column of a key determines its server. With partition_by: row, which is horizontal
  partitioning, each row is on one server.
nodes:
  count: 4
  run: partitioning
  settings: {scheme: slots, partition_by: column, sample_rows: 1000, sample_columns: 8}
time: {run: 1s, recover: 1s}
steps:
  - {perform: write alice_name = 1}
  - {perform: write alice_email = 2}
  - {perform: read alice_name, result: 1}
check: [linearizable, invariants]
expect: pass
