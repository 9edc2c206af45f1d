#!/usr/bin/env bash
# One service for all accelerators of a machine: figures, jobs, and what it outlives. host.sh SOURCE_DIR PROGRAM_DIR
set -uo pipefail
cd "$1" || exit
PATH=$2:$PATH
work=$(mktemp -d)
export DAYMARK_HOME=$work/home DAYMARK_FAKE_NVML=$work/gpus
unset DAYMARK_CREDENTIAL
. tests/program/checks.sh
mkdir "$work/jobs"
echo 0 >"$work/clock"
trap 'DAYMARK_HOME=$work/second daymark down >/dev/null 2>&1; daymark down >/dev/null 2>&1; rm -rf "$work"' EXIT
fakes=$(dirname "$(dirname "$2")")/fakes
gpus() { # NAMES… : the GPUs that are there; a name with a colon gives another line
  local one
  for one; do printf '%s\n' gpu "name NVIDIA H20" "uuid GPU-${one%%:*}" "watts 400" "busy 97" "tensor 50" "clock 1700" "celsius 61" "memory 2048 98304" "${one#*:}" | grep -v '^.$'; done >"$work/gpus.new"
  mv "$work/gpus.new" "$DAYMARK_FAKE_NVML"
}
up() { LD_LIBRARY_PATH=$fakes daymark --clock-file "$work/clock" up --detach --json "$@" >"$work/up" 2>"$work/err" || { cat "$work/err"; exit 1; }; }
free_port() { python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])'; }
gpus a b
port=$(free_port)
DAYMARK_JOBS=$work/jobs up --figures "127.0.0.1:$port"
page() { curl -sf "http://127.0.0.1:$port/metrics" >"$work/page"; }

# Every figure that the dashboard asks for is there, and Prometheus reads the page.
has() { page && grep -q "^$1{.*${2:-}" "$work/page"; } # METRIC LABELS AND VALUE
eventually "DCGM's names" has DCGM_FI_DEV_POWER_USAGE 'UUID="GPU-b".* 400'
while read -r name; do
  case $name in
  daymark_licence_left_seconds | daymark_restriction_in_seconds) ;; # only while there is a licence, or an order
  *) eventually "the dashboard's $name" has "$name" ;;
  esac
done < <(jq -r '.panels[].targets[].expr' packaging/grafana.json | grep -oE '(DCGM|daymark)_[A-Za-z_]+' | sort -u)

# A job of the scheduler has its GPUs until it ends.
printf '%s\n' SLURM_JOB_ID=12 SLURM_JOB_GPUS=1 SLURM_JOB_USER=ada >"$work/jobs/slurm-12"
labelled() { grep -q '"slurm:12"' "$DAYMARK_HOME/usage.labels"; }
eventually "the job is seen" labelled
advance_clock 2m
stated() { daymark usage report --by chip,job --json | jq -e "$1"; }
check "the GPU's time is the job's" stated '.proven and ([.lines[] | select(.chip == "gpu1") | .job] | any(test("slurm:12")))'
eventually "the other's is nobody's" stated '[.lines[] | select(.chip == "gpu0") | .job] | any(test("slurm:12")) | not'

# It outlives kill -9, a driver that is loaded anew, and a GPU that is pulled out.
chips() { daymark status --json | jq -ce '[.chips[] | [.chip, .state]]'; }
before=$(chips)
pkill -9 -f "host run --dir $DAYMARK_HOME"
same_chips() { [ "$(chips)" = "$before" ]; }
eventually "the same chips after kill -9" same_chips
gpus "a:fails 999" "b:fails 999"
answers() { page && grep -qF "daymark_accelerator_answers{name=\"$1\"} $2" "$work/page"; }
eventually "a driver that is gone is told" answers gpu0 0
gpus a b
eventually "it is found again" answers gpu0 1
gpus b
eventually "a GPU that was pulled out is told" answers gpu0 0
eventually "the other one goes on" answers gpu1 1
problem() { jq -e '.problems[0].name | startswith("device_")' "$DAYMARK_HOME/chips/gpu0/state.json"; }
eventually "and named" problem

# Another machine's service reads an exporter in place of the driver: here this page.
gpus a b
eventually "both are back" answers gpu0 1
other=$(free_port)
DAYMARK_HOME=$work/second up --figures "127.0.0.1:$other" --from-exporter "http://127.0.0.1:$port/metrics"
port=$other
eventually "figures by an exporter" has DCGM_FI_DEV_POWER_USAGE 'UUID="GPU-b".* 400'

# What began since the last minute is counted at the end.
counted() { stat -c %s "$DAYMARK_HOME/chips/gpu1/usage.records"; }
before=$(counted)
daymark down >/dev/null
more() { [ "$(counted)" -gt "$before" ]; }
eventually "the last minute is counted" more
finish
