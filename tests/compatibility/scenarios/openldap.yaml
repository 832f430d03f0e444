# OpenLDAP on LMDB.
sim: 1
nodes:
  - name: db
    packages: [slapd, python3-ldap3]
    files:
      slapd.conf: |
        include /etc/ldap/schema/core.schema
        modulepath /usr/lib/ldap
        moduleload back_mdb
        database mdb
        suffix o=test
        rootdn cn=admin,o=test
        rootpw secret
        directory /data
      base.ldif: |
        dn: o=test
        objectClass: organization
        o: test
    setup: [slapadd, -f, /data/slapd.conf, -l, /data/base.ldif]
    command: [slapd, -f, /data/slapd.conf, -h, "ldap://:3890", -d, none]
    ready: {log: slapd starting}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/openldap.py, "db:3890"]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 11s, recover: 4s}
faults:
  - {at: 3s, kill: db, for: 1s}
  - {at: 7s, crash: db, disk: lose-unsynced, for: 1s}
check: [linearizable]
