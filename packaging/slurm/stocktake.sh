#!/bin/sh
# Answers a stocktake (inventory audit) on every GPU node of a Slurm cluster, as soon as each node's GPUs are free:
#   stocktake.sh /shared/site.challenge [--site B …]     (takes the options of `daymark audit answer`)
# All nodes must be able to read the challenge. Answers are written next to it, unless you give --out /shared/directory.
# Exits with 1 and lists the nodes that did not answer, including any still busy after DAYMARK_WAIT seconds (default 600).
[ $# -gt 0 ] || { sed -n '2,5s/^# //p' "$0" >&2; exit 2; }
# Submit one job per node, because a single job would wait for the busiest node. Without --gres, a job sees no GPUs.
missing=$(sinfo --noheader --Node --format '%N %G' | sed 's/([^)]*)//g' | sort -u | {
  while read -r node resources; do
    gpus=$(printf %s "$resources" | tr , '\n' | grep '^gpu' | paste -sd, -)
    [ -n "$gpus" ] || continue
    {
      said=$(srun --job-name stocktake --nodelist "$node" --nodes 1 --ntasks 1 --gres "$gpus" --immediate="${DAYMARK_WAIT:-600}" \
        daymark stocktake answer "$@" 2>&1 </dev/null) ||
        printf '%s: %s\n' "$node" "$(printf '%s\n' "$said" | grep -m 1 '^daymark: ' || printf '%s\n' "$said" | tail -n 1)"
    } &
  done
  wait
})
[ -z "$missing" ] || { printf 'These nodes did not answer:\n%s\n' "$missing" >&2; exit 1; }
