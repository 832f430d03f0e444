sim: 1
nodes: {count: 3, run: registers, variant: skip_a_copy, settings: {copies: 1}}
