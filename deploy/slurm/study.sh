#!/bin/bash
# A study as a job array: each job does one of 20 shares. Submit it with   sbatch deploy/slurm/study.sh
# Jobs that failed are submitted again alone, e.g.                          sbatch --array=7,9 deploy/slurm/study.sh
# When all are done:                                                        twolayerchain collect parts --output results
#SBATCH --job-name=twolayerchain
#SBATCH --array=1-20
#SBATCH --ntasks=1
#SBATCH --cpus-per-task=4
#SBATCH --mem=4G
#SBATCH --time=02:00:00
#SBATCH --requeue
#SBATCH --open-mode=append
#SBATCH --signal=TERM@120
#SBATCH --output=parts-%a.log

part_count=20
parts=${PARTS:-parts}
journal=$parts/part-$SLURM_ARRAY_TASK_ID-of-$part_count/journal.ndjson

# SLURM_JOB_ID would not do: for one job of an array, it is also the id of the whole array.
job=${SLURM_ARRAY_JOB_ID}_$SLURM_ARRAY_TASK_ID

# The journal has a header line, and then one line for each finished run.
count_finished_runs() { tail -n +2 "$journal" 2>/dev/null | wc -l; }
runs_before=$(count_finished_runs)

# Slurm sends the SIGTERM of --signal to job steps only, so the simulator runs under srun, which must be told the number
# of processors. On SIGTERM the simulator keeps its finished runs and exits with 143; --resume continues from them.
srun --cpus-per-task="$SLURM_CPUS_PER_TASK" "${TWOLAYERCHAIN:-twolayerchain}" sweep "${STUDY:-topologies/defences.yaml}" \
  --part "auto/$part_count" --threads "$SLURM_CPUS_PER_TASK" --output "$parts" --resume --progress plain
code=$?
[ "$code" = 143 ] || exit "$code"

# The time is nearly over, or the job is being preempted or cancelled. A cancelled job is no longer RUNNING and must not
# come back. Neither must a job that finished no run, because it could repeat for ever.
if [ "$(count_finished_runs)" -le "$runs_before" ]; then
  echo "study.sh: job $job finished no run and does not requeue itself; if it ran out of time, raise --time" >&2
elif [ "$(squeue --noheader --jobs="$job" --format=%T)" = RUNNING ]; then
  echo "study.sh: job $job was stopped before its last run and requeues itself" >&2
  scontrol requeue "$job" || echo "study.sh: submit it again with sbatch --array=$SLURM_ARRAY_TASK_ID" >&2
fi

# Wait until Slurm ends the job. It requeues a preempted job only if that is still there at the end of its grace time.
sleep 3600
exit "$code"
