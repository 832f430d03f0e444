sim: 1
nodes: {ids: [alpha, beta, gamma], run: raft}
faults:
  - {at: 1s, crash: gama, for: 1s}
  - {at: 1s, ring: [alpha, beta, delta]}
  - {at: 1s, ring: [alpha, beta]}
