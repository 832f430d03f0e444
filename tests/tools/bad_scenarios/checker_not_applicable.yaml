# A checker of something else.
sim: 1
nodes: {count: 3, run: registers}
check:
  - strict-serializable
  - linearizable: {model: queue}
  - set-full
  - available: {outage_at_most: 99%}
  - invariants
