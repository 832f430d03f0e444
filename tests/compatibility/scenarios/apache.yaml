# Apache httpd with the event MPM and WebDAV. It never syncs, so its history is not checked.
sim: 1
nodes:
  - name: db
    packages: [apache2-bin]
    files:
      httpd.conf: |
        ServerName {name}
        Listen 8080
        PidFile /tmp/httpd.pid
        ErrorLog /dev/stderr
        LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so
        LoadModule authz_core_module /usr/lib/apache2/modules/mod_authz_core.so
        LoadModule dav_module /usr/lib/apache2/modules/mod_dav.so
        LoadModule dav_fs_module /usr/lib/apache2/modules/mod_dav_fs.so
        DocumentRoot /data/www
        DavLockDB /data/locks
        <Directory /data/www>
          Dav On
          Require all granted
        </Directory>
    setup: [mkdir, www]
    command: [apache2, -d, /data, -f, /data/httpd.conf, -DFOREGROUND]
    ready: {port: 8080}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/web.py, "http://db:8080"]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 11s, recover: 4s}
faults:
  - {at: 3s, kill: db, for: 1s}
  - {at: 7s, crash: db, disk: lose-unsynced, for: 1s}
check: [invariants]
