# shellcheck shell=bash
# The trial of locate.md, after its beacon has measured both GPUs.
export DAYMARK_HOME=~/locate-trial
daymark up --detach --gpu-source simulated:2 --location 1.35,103.82
for _ in {1..150}; do
  daymark locate --all --not-country CN && break
  sleep 0.3
done
