#!/usr/bin/env bash
# etcd.sh [local] [FLAGS OF sim record]: tests a three-member etcd cluster. The leader is paused
# while clients read and write through all members. With `local`, members serve reads locally.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
need etcd etcd-server etcd
need etcdctl etcd-client etcd
port=${PORT:-27300}  # also uses the next five ports
reads=''
[[ ${1-} != local ]] || { reads=local; shift; }
members=("$port" $((port + 1)) $((port + 2)))

cd "$work"
cluster=''
for member in "${members[@]}"; do cluster+="${cluster:+,}m$member=http://127.0.0.1:$((member + 3))"; done
for member in "${members[@]}"; do
  start etcd --name "m$member" --data-dir "$work/m$member" --unsafe-no-fsync \
    --listen-client-urls "http://127.0.0.1:$member" --advertise-client-urls "http://127.0.0.1:$member" \
    --listen-peer-urls "http://127.0.0.1:$((member + 3))" \
    --initial-advertise-peer-urls "http://127.0.0.1:$((member + 3))" \
    --initial-cluster "$cluster" --initial-cluster-state new
  echo $! >"pid-$member"
done
export ETCDCTL_API=3
for member in "${members[@]}"; do retry_for 20 etcdctl --endpoints "127.0.0.1:$member" endpoint health; done

cat >pause <<PAUSE
etcdctl --endpoints $(printf '127.0.0.1:%s,' "${members[@]}" | sed 's/,$//') endpoint status |
  awk -F '[:,] *' '\$6 == "true" { print \$2 }' >paused
kill -STOP \$(cat pid-\$(cat paused))
PAUSE
cat >client <<CLIENT
exec $python $clients/etcd.py \$(($port + \$1 % 3)) $reads
CLIENT
cd "$here"
etcd --version | sed -n 1p
sim record --workload register --fault "cd $work && sh pause" \
  --heal "cd $work && kill -CONT \$(cat pid-\$(cat paused))" "$@" -- sh "$work/client" '{client}'
