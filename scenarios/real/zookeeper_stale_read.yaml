# A ZooKeeper leader that wakes after an election serves stale reads, even after `sync`.
# Control: --set clients.env.BEFORE_READ=write --set expect=pass
sim: 1
scenario: zookeeper_stale_read
about: >-
  Unmodified ZooKeeper. The leader is paused for longer than syncLimit. Until it notices that its
  followers have left, it answers `sync` and reads without asking a quorum.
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
        tickTime=500
        initLimit=10
        syncLimit=4
        maxSessionTimeout=30000
        preAllocSize=64
        admin.enableServer=false
        {zk.lines:server.{index}={address}:2888:3888}
    ready: {log: "Peer state changed: .* - broadcast"}
    roles:
      leader: {log: "Peer state changed: leading - broadcast"}
      follower: {log: "Peer state changed: following"}
      candidate: {log: "Peer state changed: looking"}
clients:
  count: 6
  timeout: 5s
  command: [python3, -S, clients/zookeeper.py, "{zk.address}"]
  env: {BEFORE_READ: sync}
workload: {kind: register, keys: 1, rate: 20/s, mix: {read: 80%, write: 20%, cas: 0%}}
time: {run: 9s, recover: 2s}
faults:
  - {at: 4s, pause: leader, for: 4s}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..10
