# Mosquitto with retained messages. It saves them only periodically, so its history is not checked.
sim: 1
nodes:
  - name: db
    packages: [mosquitto, python3-paho-mqtt]
    files:
      mosquitto.conf: |
        listener 1883
        allow_anonymous true
        persistence true
        persistence_location /data/
        autosave_interval 1
    command: [mosquitto, -c, /data/mosquitto.conf]
    ready: {log: "mosquitto version .* running"}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/mqtt.py, db]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 11s, recover: 4s}
faults:
  - {at: 3s, kill: db, for: 1s}
  - {at: 7s, crash: db, disk: lose-unsynced, for: 1s}
check: [invariants]
