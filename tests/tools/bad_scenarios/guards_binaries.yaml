sim: 1
nodes: [{name: db, command: [server]}]
guards: {breaks: no-crash, binaries: [server]}
