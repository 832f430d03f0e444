# The workload has an operation that the protocol's clients do not support.
sim: 1
nodes: {count: 3, run: registers}
workload: {kind: register, mix: {read: 50%, cas: 50%}}
