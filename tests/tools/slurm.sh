#!/usr/bin/env bash
# slurm.sh: runs a sweep as a Slurm job array on a temporary cluster of two compute nodes, using the recipe in
# docs/how_to/ci.md. The resulting table must equal that of a local sweep.
set -euo pipefail
for program in slurmctld slurmd sbatch; do
  if ! PATH=$PATH:/usr/sbin command -v "$program" >/dev/null; then
    echo "SKIPPED: $program is not there; Debian has it in slurm-wlm"
    exit 0
  fi
done
if ((EUID != 0)); then
  echo 'SKIPPED: only root can start slurmd'
  exit 0
fi
PATH=$PATH:/usr/sbin
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
work=$(mktemp -d)
daemons=()
stop() {
  ((${#daemons[@]} == 0)) || kill "${daemons[@]}" 2>/dev/null || true
  wait 2>/dev/null || true
  rm -rf "$work"
}
trap stop EXIT

# free_port: prints an unused port.
free_port() {
  local port
  while port=$((20000 + RANDOM % 20000)); do
    (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null || break
  done
  echo "$port"
}

mkdir "$work"/{state,spool,shared}
host=$(hostname -s)
export SLURM_CONF=$work/slurm.conf
cat >"$SLURM_CONF" <<END
ClusterName=ordeal
SlurmctldHost=$host(127.0.0.1)
SlurmctldPort=$(free_port)
SlurmUser=root
AuthType=auth/none
CredType=cred/none
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
StateSaveLocation=$work/state
SlurmdSpoolDir=$work/spool/%n
SlurmctldPidFile=$work/slurmctld.pid
SlurmdPidFile=$work/slurmd.%n.pid
ReturnToService=2
MailProg=/bin/true
SlurmdParameters=config_overrides
NodeName=one NodeHostname=$host NodeAddr=127.0.0.1 Port=$(free_port) CPUs=1 State=UNKNOWN
NodeName=two NodeHostname=$host NodeAddr=127.0.0.1 Port=$(free_port) CPUs=1 State=UNKNOWN
PartitionName=all Nodes=one,two Default=YES MaxTime=INFINITE State=UP
END

slurmctld -D -c >"$work/slurmctld.log" 2>&1 &
daemons+=($!)
for node in one two; do
  mkdir "$work/spool/$node"
  slurmd -D -N "$node" >"$work/slurmd.$node.log" 2>&1 &
  daemons+=($!)
done
for ((tries = 0; tries < 100; ++tries)); do
  [[ $(sinfo --noheader --format=%t 2>/dev/null) != idle ]] || break
  sleep 0.2
done
if [[ $(sinfo --noheader --format=%t 2>&1) != idle ]]; then
  echo 'SKIPPED: a cluster does not start here:'
  tail -n 3 "$work"/*.log
  exit 0
fi

cd "$work/shared"
cp "$root/scenarios/raft/all_faults.yaml" .
# The recipe from the reference documentation.
sed -n '/^#!\/bin\/bash$/,/^```$/{/^```$/!p}' "$root/docs/how_to/ci.md" >sweep.sh
echo 'echo "$SLURMD_NODENAME" >>nodes.txt' >>sweep.sh
sbatch --wait sweep.sh
[[ $(sort -u nodes.txt | xargs) == 'one two' ]]
sim run all_faults.yaml --seeds 200 --results results >merged.txt
sim run all_faults.yaml --seeds 200 >alone.txt
cat merged.txt
sed -i 's/simulated in .*//' merged.txt alone.txt
diff merged.txt alone.txt
[[ $(cat results/*.jsonl | grep -oE '\[[0-9]+,"[0-9a-f]{16}"' | wc -l) == 200 ]]
