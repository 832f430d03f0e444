sim: 1
compose: compose.yaml
tests:
  parallel: [node, --test]
  finally: [node, --test]
faults: [{every: 1s..4s, random: [kill, crash, isolate, pause], for: 200ms..2s}]
seeds: 10
