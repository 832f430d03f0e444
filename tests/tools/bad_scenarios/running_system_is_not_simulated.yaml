sim: 1
nodes: [{name: db, port: 6379}]
clients: {connect: "redis://localhost"}
