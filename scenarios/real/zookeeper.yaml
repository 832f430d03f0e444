# Three ZooKeeper servers stay linearizable under partitions, pauses, power cuts and clock faults.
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
        clientPort=2181
        tickTime=100
        initLimit=20
        syncLimit=4
        maxSessionTimeout=30000
        preAllocSize=64
        snapCount={settings.snap_count}
        # The first snapshot is not synced, so an early power cut leaves only the log.
        snapshot.trust.empty=true
        admin.enableServer=false
        {zk.lines:server.{index}={address}:2888:3888}
    ready: {log: "Peer state changed: .* - broadcast"}
    roles:
      leader: {log: "Peer state changed: leading - broadcast"}
      follower: {log: "Peer state changed: following"}
      candidate: {log: "Peer state changed: looking"}
    replicas: {state: [python3, -S, clients/zookeeper.py, "{address}", state], every: 5s}
clients: {count: 3, timeout: 1s, command: [python3, -S, clients/zookeeper.py, "{zk.address}"]}
workload: {kind: register, rate: 5/s}
time: {run: 10s, recover: 1s}
faults:
  - {first: 2s, every: 1s..3s, random: [partition, pause, crash, kill, clock], for: 300ms..1s}
check: [linearizable, invariants]
expect: pass
seeds: 1..10
