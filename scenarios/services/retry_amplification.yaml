# Three layers try three times each, so one request becomes 27 calls to a failing database.
sim: 1
scenario: retry_amplification
about: The retries of each layer multiply those of the layers above it.
services:
  web:
    calls:
      api: {retries: 2}
  api:
    calls:
      db: {retries: 2}
  db: {errors: 100%}
requests:
  page: {retries: 2}
time: {run: 1s, recover: 0s}
steps:
  - {perform: page x, result: {fail: error}}
check:
  - amplification: {message: Call, at: db, at_most: 3}
expect: {violation: amplification}
seeds: 1..3
