# Rows stay linearizable under any mix of faults in HBase, ZooKeeper, HDFS and the network.
sim: 1
scenario: everything_at_once
nodes:
  - {count: 3, run: hbase, settings: {flush_after: 4, roll_after: 20, session_timeout: 500ms}}
  - {count: 3, run: hbase.namenode}
clients: {count: 3, timeout: 2s}
workload: {kind: register, rate: 10/s, mix: {read: 40%, write: 30%, cas: 20%, delete: 10%}}
time: {run: 12s, recover: 7s}
network: {latency: 1ms..3ms, loss: 1%, duplicate: 1%, reorder: 2%}
faults:
  - every: 1s..2s
    random: [partition, isolate, one_way, crash, pause, stall, slow, loss, duplicate, reorder]
    for: 300ms..2s
    max_down: all
    timing: triggers
  - every: 1s..3s
    random: [crash, pause, isolate]
    among: [regionserver1, regionserver2, regionserver3, master1, master2]
    for: 300ms..2s
    max_down: all
check: [linearizable, invariants]
expect: pass
seeds: 1..5
