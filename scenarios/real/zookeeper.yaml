# Three ZooKeeper servers stay linearizable under faults and an operator's commands.
# In 3.8.0, a former observer that leads can send an empty server an incomplete DIFF. Two uses of
# `replace` then lose data (the symptom of ZOOKEEPER-4352); 3.9.6 sends a snapshot.
sim: 1
scenario: zookeeper
about: >-
  Unmodified ZooKeeper on the JVM. Each client reads, writes and swaps znodes at one server. It
  writes before each read, because `sync` is not enough; see zookeeper_stale_read.yaml.
settings:
  snap_count: 4..1000
nodes:
  - name: zk
    count: 3
    packages: [zookeeper, python3]
    command: [java, -Xmx128m, -XX:-UsePerfData, -XX:TieredStopAtLevel=1,
              org.apache.zookeeper.server.quorum.QuorumPeerMain, zoo.cfg]
    env: {CLASSPATH: "/usr/share/java/slf4j-simple.jar:/usr/share/java/zookeeper.jar"}
    files:
      myid: "{index}"
      zoo.cfg: |
        dataDir=/data
        tickTime=100
        initLimit=20
        syncLimit=4
        maxSessionTimeout=30000
        preAllocSize=64
        snapCount={settings.snap_count}
        # Snapshots are not synced, so an early power cut leaves only the log. If `purge` has
        # removed its start, this setting makes the server come back without its data.
        snapshot.trust.empty=true
        admin.enableServer=false
        reconfigEnabled=true
        standaloneEnabled=false
        # Otherwise only the superuser may reconfigure.
        skipACL=yes
        {zk.lines:server.{index}={address}:2888:3888;2181}
    ready: {log: "Peer state changed: .* - broadcast"}
    roles:
      leader: {log: "Peer state changed: leading - broadcast"}
      follower: {log: "Peer state changed: following"}
      candidate: {log: "Peer state changed: looking"}
    commands:
      purge: [java, -Xmx128m, -XX:-UsePerfData, -XX:TieredStopAtLevel=1,
              org.apache.zookeeper.server.PurgeTxnLog, /data, -n, "3"]
      replace:
        command: [python3, -S, clients/zookeeper.py, "{address}", remove, "{zk.addresses}"]
        rejoin:
          add: [python3, -S, clients/zookeeper.py, "{address}", add, "{zk.addresses}"]
          promote: [python3, -S, clients/zookeeper.py, "{address}", promote, "{zk.addresses}"]
    replicas: {state: [python3, -S, clients/zookeeper.py, "{address}", state], every: 5s}
clients: {count: 3, timeout: 1s, command: [python3, -S, clients/zookeeper.py, "{zk.address}"]}
workload: {kind: register, rate: 5/s}
time: {run: 10s, recover: 1s}
faults:
  - {first: 2s, every: 1s..3s, random: [partition, pause, crash, kill, clock], for: 300ms..1s}
check: [linearizable, invariants]
expect: pass
seeds: 1..10
