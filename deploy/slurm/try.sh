#!/usr/bin/env bash
# Tests study.sh on a private one-node Slurm. First it submits an array, kills one job, submits it again, collects the
# parts and compares them with the same study run at once. Then it lets a job with a slow Python model reach its time
# limit. Needs root and Debian's packages slurm-wlm, munge, iproute2 and python3-numpy.
#
# An installed Slurm is not affected. The configuration, key and state are in a temporary folder, the daemons run in a
# network namespace that has only loopback, and they are stopped by process id.
# Set TWOLAYERCHAIN to test an existing build.
set -euo pipefail
script=$(realpath "$0")
cd "$(dirname "$script")/../.."

fail() {
  echo "try.sh: $1" >&2
  exit "${2:-1}"
}

if [ "${1:-}" != --in-namespace ]; then
  for command in slurmctld slurmd munged ip unshare; do
    command -v "$command" >/dev/null || fail "$command is missing; install slurm-wlm, munge and iproute2" 2
  done
  /usr/bin/python3 -c 'import numpy' 2>/dev/null || fail "numpy is missing; install python3-numpy" 2
  [ "$(id -u)" = 0 ] || fail "run it as root, which a network namespace and slurmd need" 2
  if [ -z "${TWOLAYERCHAIN:-}" ]; then
    dotnet build -c Release -v q --nologo src/TwoLayerChainSim.Cli # The namespace cannot reach a package source.
    export TWOLAYERCHAIN=$PWD/src/TwoLayerChainSim.Cli/bin/Release/net11.0/twolayerchain
  fi
  exec unshare --net --uts "$script" --in-namespace
fi

for namespace in net uts; do
  [ "$(readlink "/proc/$$/ns/$namespace")" != "$(readlink "/proc/$PPID/ns/$namespace")" ] ||
    fail "run it without arguments" 2
done
hostname localhost
ip link set lo up
ip addr add 127.0.0.2/8 dev lo # Without a second address, getaddrinfo with AI_ADDRCONFIG resolves nothing.

# Settings of a real cluster, such as SBATCH_PARTITION or SLURM_CLUSTERS, do not apply here.
unset "${!SLURM_@}" "${!SBATCH_@}" "${!SQUEUE_@}" "${!SCANCEL_@}" "${!SINFO_@}"
work=$(mktemp -d)
chmod 755 "$work" # munged requires that everyone can reach its socket.
mkdir "$work/state" "$work/spool"
export SLURM_CONF=$work/slurm.conf STUDY=$work/study.yaml PARTS=$work/parts

cat >"$STUDY" <<'YAML'
name: slurm-trial
episodes: 40
replications: 40
learning: {mode: timing-only}
sweep:
  axes: ["network.devices-per-mec=5,10", "scheme=two-layer,flchain"]
YAML

cat >"$SLURM_CONF" <<CONF
ClusterName=trial
SlurmctldHost=localhost(127.0.0.1)
CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
# A requeued job waits until its credential has expired.
AuthInfo=socket=$work/munge.socket,cred_expire=10
SlurmUser=root
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SchedulerParameters=batch_sched_delay=0,sched_min_interval=0
MailProg=/bin/true
ReturnToService=2
MessageTimeout=60
StateSaveLocation=$work/state
SlurmdSpoolDir=$work/spool
SlurmctldPidFile=$work/slurmctld.pid
SlurmdPidFile=$work/slurmd.pid
# Slurm rejects a job whose --mem exceeds RealMemory. The trial needs far less, so the machine need not have that much.
SlurmdParameters=config_overrides
NodeName=localhost NodeAddr=127.0.0.1 CPUs=$(nproc) RealMemory=1000000 State=UNKNOWN
PartitionName=all Nodes=ALL Default=YES MaxTime=INFINITE State=UP
CONF

# Repeats a command until it succeeds. Returns 1 when the given number of seconds has passed.
retry() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do
    [ "$SECONDS" -lt "$deadline" ] || return 1
    sleep 0.2
  done
}
node_is_idle() { [ "$(sinfo -h -o %T 2>/dev/null)" = idle ]; }
queue_is_empty() { local jobs && jobs=$(squeue -h 2>/dev/null) && [ -z "$jobs" ]; }
submit() { sbatch --parsable --cpus-per-task=1 --output="$work/job-%a.log" "$@" deploy/slurm/study.sh; }

daemons=()
job=
stop() {
  local code=$?
  if [ -n "$job" ]; then
    scancel --partition=all 2>/dev/null || true
    retry 60 queue_is_empty || true
  fi
  for pid in "${daemons[@]}"; do
    kill "$pid" 2>/dev/null || true
    wait "$pid" || true
  done
  if [ "$code" = 0 ]; then rm -rf "$work"; else echo "try.sh: the logs are in $work" >&2; fi
}
trap stop EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# Daemons are listed in reverse, so that munged stops last.
start() {
  "$@" >"$work/$1.log" 2>&1 &
  daemons=("$!" "${daemons[@]}")
}
(umask 077 && head -c 128 /dev/urandom >"$work/munge.key")
start munged --foreground --force --socket="$work/munge.socket" --key-file="$work/munge.key" \
  --pid-file="$work/munged.pid" --seed-file="$work/munge.seed"
retry 30 test -S "$work/munge.socket" || fail "munged did not start"
start slurmctld -D
start slurmd -D
retry 120 node_is_idle || fail "the node did not become available"

job=$(submit)
retry 300 test -s "$PARTS/part-1-of-20/journal.ndjson" || fail "job 1 did not start"
scancel --signal=KILL --full "${job}_1" || true
retry 1800 queue_is_empty || fail "the array did not finish"
echo "killed job 1; $(find "$PARTS" -name part.json | wc -l) of 20 parts were begun"
job=$(submit --array=1)
retry 600 queue_is_empty || fail "job 1 did not finish after it was submitted again"

"$TWOLAYERCHAIN" collect "$PARTS" --output "$work/collected" --progress off >/dev/null
"$TWOLAYERCHAIN" sweep "$STUDY" --output "$work/whole" --progress off >/dev/null
diff -r -x timing.json -x .lock "$work/whole" "$work/collected" || fail "the collected parts differ from the whole study"
echo "the same bytes as one machine: $(find "$work/whole" -type f | wc -l) files"

# The second study has 16 runs in each part. The model sleeps, so a run takes at least 6 s and a part at least 96 s.
export STUDY=$work/slow.yaml PARTS=$work/slow-parts
cat >"$STUDY" <<'YAML'
name: slow-trial
scheme: vanilla-plain
episodes: 1
network: {mec-nodes: 1, devices-per-mec: 2}
learning: {program: [/usr/bin/python3, slow.py], data: program, samples-per-device: 10}
replications: 320
sweep:
  axes: ["attacks.malicious-fraction=0"]
YAML
cat >"$work/slow.py" <<'PYTHON'
import os, time
import numpy as np
from twolayerchain import serve

def train(net, rows, labels):
    time.sleep(float(os.environ["TRAINING_SECONDS"]))
    net += np.random.random()

rows, labels = np.zeros((400, 1)), np.arange(400) % 2
serve(np.zeros(1), train, lambda net, rows, labels: (0.5, float(net[0])), data=(rows, labels, rows, labels))
PYTHON

# With a limit of three minutes, the warning signal comes after 30 to 60 s.
job=$(TRAINING_SECONDS=3 submit --array=1 --time=3 --output="$work/slow.log")
retry 300 grep -qs "requeues itself" "$work/slow.log" || fail "the job did not requeue itself"
journal=part-1-of-20/journal.ndjson
cp "$PARTS/$journal" "$work/journal-at-requeue"
retry 900 queue_is_empty || fail "the requeued job did not finish"
cmp -n "$(wc -c <"$work/journal-at-requeue")" "$work/journal-at-requeue" "$PARTS/$journal" ||
  fail "the requeued job lost finished runs"
TRAINING_SECONDS=0 "$TWOLAYERCHAIN" sweep "$STUDY" --part 1/20 --output "$work/at-once" --progress off >/dev/null
diff <(sort "$work/at-once/$journal") <(sort "$PARTS/$journal") || fail "the requeued job has other runs"
echo "the same runs as without a time limit; requeues: $(grep -c "requeues itself" "$work/slow.log")"
