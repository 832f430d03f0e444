# R = 1 and W = 2 with three replicas satisfy a misprinted quorum condition, but allow stale reads.
sim: 1
scenario: misprinted_quorum_rule_reads_stale
about: >-
  The printed condition V_r + V_w > V/2 holds, but the correct condition V_r + V_w > V does not. The
  write is on n1 and n2, and the read contacts only n3. See Raptis, Distributed Systems for
  Practitioners, section on quorums.
nodes:
  count: 3
  run: lww_quorum
  settings: {r: 1, w: 2, read_repair: none, anti_entropy: 0s, handoff: 0s, rpc_timeout: 100ms}
clients: {count: 2, timeout: 20s, retries: false}
time: {run: 20s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 1s}
  - {hold: Keep, to: n3}
  - {hold: Fetched, to: n3}
  - {perform: write x = 2, client: c1, through: n1}
  - {perform: read x, client: c2, through: n3, result: 1}
check:
  - invariants
  - linearizable
expect: {violation: LIN001}
seeds: 1..10
