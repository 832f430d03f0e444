# A server that prefers a new field reads an old value while old servers still write.
sim: 1
scenario: dual_write_goes_stale
about: An old server updates `amount`, and preserves the outdated `amount_text` as an unknown field.
nodes:
  count: 2
  run: upgrades
  settings: {schema: int32 amount = 1}
  versions:
    dual:
      nodes: [n2]
      settings:
        schema: string amount_text = 2 [means = amount]; int32 amount = 1
clients: {count: 1}
time: {run: 1s, recover: 0s}
steps:
  - {perform: write x = 1, through: n2}
  - {perform: write x = 2, through: n1}
  - {perform: read x, through: n2, result: 1}
expect: {violation: no-field-lost}
seeds: 1..5
