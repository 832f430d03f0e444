sim: 1
nodes: {count: 1, exec: [./server]}
workload: {kind: echo}
