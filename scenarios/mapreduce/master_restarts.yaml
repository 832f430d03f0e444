# A job is lost with the master, and the client submits it again.
sim: 1
scenario: master_restarts
about: >-
  The master crashes while the reduce tasks run. Its next incarnation gives the job a new id, and
  with it a new directory, so the old attempts cannot affect the output.
nodes: {count: 4, run: mapreduce}
clients: {count: 1, timeout: 3s}
time: {run: 3s, recover: 1s}
steps:
  - {wait: 100ms}
  - {begin: generate counts, client: c1}
  - {until: {failpoint: file_written, node: n1}}
  - {crash: master, for: 100ms}
  - {await: c1, result: 1000000001}
expect: pass
seeds: 1..5
