#!/bin/sh
# The entry point of the Redis test image. It follows the documented behavior of the official image:
# options or a configuration file imply `redis-server`, which runs as the user redis. Another
# command runs unchanged.
set -eu

case "${1:--}" in -* | *.conf) set -- redis-server "$@" ;; esac
[ "$1" = redis-server ] || exec "$@"

if [ "$(id -u)" = 0 ]; then
  find . ! -user redis -exec chown redis:redis {} +
  exec setpriv --reuid=redis --regid=redis --clear-groups "$0" "$@"
fi

# The official build accepts clients from other hosts by default, and Debian's does not. Later
# options override this one. A configuration file must come first and has to set it itself.
shift
case "${1:--}" in -*) set -- --protected-mode no "$@" ;; esac
exec redis-server "$@"
