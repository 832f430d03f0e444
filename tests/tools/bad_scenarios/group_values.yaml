sim: 1
nodes:
  - name: db
    count: 2
    command: server --port 7000
    setup: [init, {address}, "{db3.address}", "{db.each:{name}"]
    env: [A]
    files: {../escape: "", /etc/passwd: "", peers: "{db.adresses}"}
    ready: {log: ready, port: 70000}
    roles: {leader: {port: 7000}}
    failpoints: {broken: "(unclosed"}
    versions: {new: {exec: [server]}}
    restart: soon
    stop_signal: TERM
