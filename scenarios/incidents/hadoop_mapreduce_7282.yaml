# A task that fails during its commit leaves some of its files in the output.
sim: 1
scenario: hadoop_mapreduce_7282
about: >-
  Hadoop, 2020, from a design flaw rather than an outage: version 2 of the file output committer
  moves the files of a task into the destination one by one. If the task fails halfway and another
  attempt with other file names commits, the output has files of both. Spark now selects version 1
  by default. Here workers crash repeatedly. Reported as
  issues.apache.org/jira/browse/MAPREDUCE-7282.
nodes: {count: 4, run: mapreduce, variant: commit_file_by_file}
clients: {count: 1, timeout: 3s}
time: {run: 5s, recover: 2s}
faults:
  - {every: 300ms..1s, random: [crash], for: 100ms..1s, timing: triggers}
check:
  - invariant: output-equals-oracle
expect: {violation: output-equals-oracle}
seeds: 1..1000
