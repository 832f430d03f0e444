# Figure 8 of the Raft paper in canonical/raft 0.15.0: n2 commits an entry of an earlier term by
# counting its replicas, and n3 then overwrites it. This regression fails until the library is fixed.
sim: 1
scenario: figure_8
nodes:
  ids: [n1, n2, n3]
  run: libraft
clients: {count: 2, timeout: 100ms, retries: true}
time: {run: 5s, recover: 0s}
faults:
  - {id: 1/1, at: {sent: "raft_request_vote", count: 1, after: 1s, within: 125ms}, pause: trigger_node, clocks: run, for: 500ms}
  - {id: 1/14, at: {delivered: "AppendEntries", to: n2, count: 1, after: 1s, within: 125ms}, partition: [[n2], [n1, n3]], for: 1s}
  - {id: 1/31, at: {delivered: "Command", count: 1, after: 2300ms, within: 125ms}, isolate: trigger_node, for: 300ms}
  - {id: 1/34, at: {role: "leader", count: 1, after: 2500ms, within: 125ms}, isolate: trigger_node, for: 1s}
  - {id: 1/37, at: {delivered: "raft_append_entries_result", count: 1, after: 2850ms, within: 125ms}, isolate: trigger_node}
steps:
  - {at: 2400ms, begin: read k38, client: c1}
  - {at: 2500ms, begin: write k9 = 1, client: c2}
  - {at: 2500ms, begin: write k19 = 2, client: c2}
check:
  - invariant: one-command-per-index
guards:
  breaks: one-command-per-index
  reached:
    - {fault: 1/37, role: leader, node: n2}
  runs: 974
randomness: none
