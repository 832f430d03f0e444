sim: 1
nodes:
  - {name: db, count: 2, command: [server], roles: {leader: {log: elected}}, failpoints: {saved: saved}}
clients: {count: 1, retries: true}
faults:
  - {at: 1s, kill: db.laeder}
  - {at: 1s, pause: db}
  - {at: 1s, shutdown: db1, restart_as: new}
  - {at: {failpoint: savd}, crash: trigger_node}
  - {at: {sent: Date}, crash: trigger_node}
  - {every: 1s, random: [kill], among: [dv]}
