#!/usr/bin/env bash
# zookeeper.sh [sync] [FLAGS OF sim record]: tests a three-server ZooKeeper ensemble. The leader is
# paused while clients read and write through all servers. With `sync`, clients call sync before
# each read.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
jar=/usr/share/java/zookeeper.jar
need java zookeeper openjdk
[[ -e $jar ]] || need zookeeper zookeeper zookeeper
/usr/bin/python3 -c 'import kazoo' 2>/dev/null || need python3-kazoo python3-kazoo kazoo
port=${PORT:-27700}  # also uses the next eight ports
syncs=''
[[ ${1-} != sync ]] || { syncs=sync; shift; }

cd "$work"
for i in 0 1 2; do
  mkdir "$i"
  echo "$i" >"$i/myid"
  printf '%s\n' "dataDir=$work/$i" "clientPortAddress=127.0.0.1" "clientPort=$((port + i))" tickTime=1000 \
    initLimit=10 syncLimit=5 admin.enableServer=false maxClientCnxns=0 >"$i/conf"
  for j in 0 1 2; do echo "server.$j=127.0.0.1:$((port + 3 + j)):$((port + 6 + j))" >>"$i/conf"; done
done
for i in 0 1 2; do
  start java -Xmx256m -Dzookeeper.forceSync=no -cp "$jar" org.apache.zookeeper.server.quorum.QuorumPeerMain "$i/conf"
  echo $! >"pid-$((port + i))"
done
cat >mode <<'MODE'
exec 3<>"/dev/tcp/127.0.0.1/$1" && echo srvr >&3 && grep -a "$2" <&3
MODE
for i in 0 1 2; do retry_for 60 bash mode $((port + i)) 'Mode: [lf]'; done

cat >pause <<PAUSE
for port in $port $((port + 1)) $((port + 2)); do
  bash mode \$port 'Mode: leader' && echo \$port >paused
done
kill -STOP \$(cat pid-\$(cat paused))
PAUSE
cat >client <<CLIENT
exec /usr/bin/python3 $clients/zookeeper.py \$(($port + \$1 % 3)) $syncs
CLIENT
cd "$here"
bash "$work/mode" "$port" 'Zookeeper version' | sed 's/-.*//'
sim record --workload register --fault "cd $work && bash pause" \
  --heal "cd $work && kill -CONT \$(cat pid-\$(cat paused))" "$@" -- sh "$work/client" '{client}'
