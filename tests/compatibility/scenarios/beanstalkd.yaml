# beanstalkd with a log that is synced after each write.
sim: 1
nodes:
  - name: db
    packages: [beanstalkd]
    command: [beanstalkd, -b, /data, -f, "0"]
    ready: {port: 11300}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/beanstalk.py, db]
workload: {kind: set, keys: 1, rate: 2/s, mix: {add: 80%, read: 20%}}
time: {run: 11s, recover: 4s}
faults:
  - {at: 3s, kill: db, for: 1s}
  - {at: 7s, crash: db, disk: lose-unsynced, for: 1s}
check: [set]
