# A repartition after a shuffle returns wrong results when an executor fails.
sim: 1
scenario: spark_23243
about: >-
  Apache Spark, 2018: repartition deals out records round robin, in an order that depends on the
  preceding shuffle. After a fetch failure, Spark recomputed only the lost partitions, which dealt
  out their records differently. In the related SPARK-23207, a count of 1,000,000 distinct values
  returned 931,532. The fix reruns all later stages or fails the job. Here executors crash
  repeatedly. Reported as issues.apache.org/jira/browse/SPARK-23243.
nodes: {count: 4, run: spark, variant: no_rollback, settings: {step: repartition}}
clients: {count: 1, timeout: 3s}
time: {run: 5s, recover: 2s}
faults:
  - {every: 300ms..1s, random: [crash], for: 100ms..1s, timing: triggers}
check:
  - invariant: output-equals-oracle
expect: {violation: output-equals-oracle}
seeds: 1..1000
