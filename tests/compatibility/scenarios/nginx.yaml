# nginx with a master, workers, TLS and WebDAV. It never syncs, so its history is not checked.
sim: 1
nodes:
  - name: db
    packages: [nginx, openssl]
    files:
      nginx.conf: |
        daemon off;
        worker_processes 2;
        pid /tmp/pid;
        error_log stderr notice;
        events { }
        http {
          access_log off;
          client_body_temp_path body;
          proxy_temp_path /tmp;
          fastcgi_temp_path /tmp;
          uwsgi_temp_path /tmp;
          scgi_temp_path /tmp;
          server {
            listen 8443 ssl;
            ssl_certificate certificate.pem;
            ssl_certificate_key key.pem;
            root /data;
            dav_methods PUT;
          }
        }
    setup: [openssl, req, -x509, -newkey, ed25519, -nodes, -subj, /CN=db, -keyout, key.pem,
            -out, certificate.pem]
    command: [nginx, -p, /data, -c, /data/nginx.conf, -e, stderr]
    ready: {port: 8443}
clients:
  count: 2
  timeout: 3s
  command: [/usr/bin/python3, clients/web.py, "https://db:8443"]
workload: {kind: register, rate: 5/s, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 11s, recover: 4s}
faults:
  - {at: 3s, kill: db, for: 1s}
  - {at: 7s, crash: db, disk: lose-unsynced, for: 1s}
check: [invariants]
