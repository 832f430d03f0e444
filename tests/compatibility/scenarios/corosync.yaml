# Three Corosync nodes form a quorum over UDP, and form it again after each restart.
sim: 1
nodes:
  - name: db
    count: 3
    packages: [corosync]
    files:
      corosync.conf: |
        totem {
          version: 2
          cluster_name: test
        }
        system {
          state_dir: /data
        }
        logging {
          to_stderr: yes
          to_syslog: no
        }
        quorum {
          provider: corosync_votequorum
        }
        nodelist {
          node {
            nodeid: 1
            name: db1
            ring0_addr: {db1.address}
          }
          node {
            nodeid: 2
            name: db2
            ring0_addr: {db2.address}
          }
          node {
            nodeid: 3
            name: db3
            ring0_addr: {db3.address}
          }
        }
    command: [corosync, -f, -c, /data/corosync.conf]
    ready: {log: "Members.3.: 1 2 3"}
time: {run: 20s, recover: 8s}
faults:
  - {at: 8s, kill: db1, for: 1s}
  - {at: 16s, crash: db1, disk: lose-unsynced, for: 1s}
