# shellcheck shell=bash
# The trial of locate.md, after its beacon has measured both GPUs.
export DAYMARK_HOME=~/locate-trial
daymark up --detach --gpu-source simulated:2 --location 1.35,103.82
"$GUIDE_SOURCE/tests/await-short-round-trips.sh"
