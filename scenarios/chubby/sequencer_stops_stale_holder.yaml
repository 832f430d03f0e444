# The file server rejects the sequencer of a holder whose session has expired, even after a restart.
sim: 1
scenario: sequencer_stops_stale_holder
nodes: {count: 3, run: chubby}
clients: {count: 2, timeout: 4s}
workload: {kind: lock}
time: {run: 5s, recover: 0s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {pause: c1, clocks: freeze, id: suspended}
  - {perform: acquire x, client: c2, result: 2}
  - {perform: write x = 2, client: c2}
  - {crash: files, disk: lose-unsynced, for: 10ms}
  - {hold: Lease, to: c1, nth: all}
  - {wait: 100ms}
  - {end: suspended}
  - {perform: write x = 1, client: c1, result: {fail: fenced off}}
check:
  - mutex
  - invariants
expect: pass
seeds: 1..5
