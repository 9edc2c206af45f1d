#!/usr/bin/env bash
# Measures the authority under hosts that use the real client over TLS, beside cff2357 and nginx. It prints lines for script/bench.
#
# Usage: bench/hosts.sh CFF2357_PROGRAM|none HOSTS IDLE_SECONDS [PART…]
#
# The parts are baselines, fleet, archive, postgres and enrolment, which are the default, and statements. A ratio is printed only if both of its
# sides were measured. daymark, bench_hosts, bench_renewals, bench_statements and nginx must be in PATH.
# docs/design/scale.md describes the method.
# shellcheck disable=SC2016,SC2034,SC2154 # filters of jq; names shared with the sourced script
set -euo pipefail
cd "$(dirname "$0")/.."
previous=$1 hosts=$2 idle_seconds=$3
parts=("${@:4}")
[ $# -gt 3 ] || parts=(baselines fleet archive postgres enrolment)
# The packaged program uses OpenSSL's defaults. A system that prefers another curve would mostly measure that curve.
export OPENSSL_CONF=/dev/null
ulimit -n $((hosts + 1024))
work=$(mktemp -d)
out=$PWD/build/bench-hosts
offset=0
# shellcheck source=script/demo-parts.sh
. script/demo-parts.sh
# shellcheck source=bench/statements.sh
. bench/statements.sh
trap stop_all EXIT
trap 'exit 130' INT TERM
declare -A value=()

figure() { # ID WHAT UNIT EXPRESSION [GOAL]
  value[$1]=$(jq -n "$4")
  jq -nc --arg id "hosts.$1" --arg what "$2" --arg unit "$3" --argjson value "${value[$1]}" --argjson goal "${5:-null}" --argjson samples "$gpus" \
    '{id: $id, what: $what, unit: $unit, goal: $goal, value: $value, samples: $samples}'
}
ratio() { # NUMERATOR DENOMINATOR WHAT UNIT GOAL
  [ -z "${value[$1]:-}" ] || [ -z "${value[$2]:-}" ] || figure "$1_to_$2" "  $3" "$4" "${value[$1]} / ${value[$2]}" "$5"
}
cpu_seconds() { awk -v ticks="$(getconf CLK_TCK)" '{ print ($14 + $15) / ticks }' "/proc/${pid_of[${server:-authority}]}/stat"; }
mebibytes() { awk -v name="$1:" '$1 == name { print $2 / 1024 }' "/proc/${pid_of[authority]}/status"; }
measure() { # COMMAND…: sets `cpu` and `wall` to expressions for the server's seconds
  local start=$EPOCHREALTIME used
  used=$(cpu_seconds)
  "$@"
  wall="($EPOCHREALTIME - $start)" cpu="([$(cpu_seconds) - $used, 0.01] | max)"
}
end() { # NAME…
  local name
  for name; do
    kill "${pid_of[$name]}"
    wait "${pid_of[$name]}" || true
    unset "pid_of[$name]"
  done
}
load() { # COMMAND…: sets `count` to the last one's result
  local command
  for command; do
    echo "$command" >&"${generator[1]}"
    read -r count <&"${generator[0]}"
  done
}

serve() { # OPTION…
  spawn authority "${program[@]}" authority serve "${store[@]}" --charter "$work/fleet.charter" --log-key "$work/keys/log.example.key" \
    --port "$port" --tls-cert "$work/tls.pem" --tls-key "$work/tls.key" --rate 1000000 --burst 1000000 "$@"
  wait_for curl -sf --cacert "$work/tls.pem" "$authority/healthz"
}
start_cosigners() {
  local i mirror
  for i in 0 1 2; do
    mirror=()
    [ $i = 0 ] || mirror=(--mirror-key "$work/keys/${mirror_names[$i]}.key" --log-url "$authority" --tls-pin "$pin")
    spawn "witness$i" daymark --clock-file "$work/clock" witness serve --key "$work/keys/${witness_names[$i]}.key" --dir "$work/run/witness$i" \
      --log "$(jq -r .log_vkey "$work/log.example.json")" --port $((port + 1 + i)) "${mirror[@]}"
  done
}
new_fleet() { # PROGRAM HOSTS own|any enrolled|new [CHARTER]: leaves the authority stopped
  local beacons=("${beacon_names[@]/#/$work/keys/}")
  end "${!pid_of[@]}"
  rm -rf "$work/run" && mkdir "$work/run"
  program=("$1") store=(--dir "$work/run/authority") gpus=$((8 * $2)) offset=0
  cp "$work/edition-$([ "$1" = "$previous" ] && echo 2 || echo 3).charter" "$work/fleet.charter" # The baseline knows no edition 3.
  [ $# = 4 ] || cp "$5" "$work/fleet.charter"
  write_clock
  start_cosigners
  "$1" authority grant "${store[@]}" --role operator --out "$work/run/operator" >/dev/null 2>&1
  bench_hosts grant "$work/run/authority" "$2" "$3"
  serve
  end authority
  [ "$4" = new ] || bench_hosts insert "$work/run/authority" "$2"
  # Real hosts have their own cores. At a normal priority, their thousands of threads would crowd out the authority's few.
  coproc generator { exec nice -n 19 bench_hosts run "$authority" "$2" "$pin" "$work/fleet.charter" "${beacons[@]/%/.key}"; }
  pid_of[generator]=$generator_PID
}
operator() { "${program[@]}" "$@" "${access[@]}" >>"$work/commands.log" 2>&1; }
issue_licences() {
  operator order batch "$work/terms.json" --out "$work/run/batch.order"
  operator order sign "$work/run/batch.order" --key "$work/keys/authority.key"
  operator order submit "$work/run/batch.order"
}
renew_by_polling() { load renew; issue_licences; load renew await-licences; }
renew_by_syncing() { load round; issue_licences; load await-licences await-rounds; }
measure_renewal() { # FUNCTION: the second renewal is measured, so that there is a previous batch
  load request
  "$1"
  load request
  measure "$1"
}

polling_release() {
  local hour
  serve
  load attest round
  measure_renewal renew_by_polling
  figure old_renewal "cff2357: authority CPU per renewal" us "$cpu * 1e6 / $gpus"
  # In an idle hour, its `host run` has 60 rounds, one of them with round trips, and fetches the beacons' addresses 12 times.
  load attest
  measure load round
  hour="59 * $cpu"
  load range attest
  measure load round
  hour+=" + $cpu"
  measure load helpers
  figure old_idle "cff2357: authority CPU per idle GPU and hour" ms "($hour + 12 * $cpu) * 1e3 / $gpus"
}
baselines() {
  new_fleet "$([ "$previous" = none ] && echo daymark || echo "$previous")" $((hosts / 50 + 1)) any enrolled
  figure pipeline "CPU per renewal, in one process without a network" us \
    "$(bench_renewals pipelines $((hosts * 4)) | jq -s '1e6 / (map(select(.unit == "1/s a core").value) | max)')"
  [ "$previous" = none ] || polling_release
  echo ok >"$work/run/index.html"
  cat >"$work/run/nginx.conf" <<END
daemon off; master_process off; pid nginx.pid; events {}
http { access_log off; keepalive_requests 1000000000; $(printf '%s_temp_path .; ' client_body proxy fastcgi uwsgi scgi)
  server { listen 127.0.0.1:$((port + 30)) ssl; ssl_protocols TLSv1.3; ssl_certificate $work/tls.pem; ssl_certificate_key $work/tls.key; root .; } }
END
  spawn nginx nginx -p "$work/run" -c nginx.conf -e stderr
  wait_for curl -sf --cacert "$work/tls.pem" "https://127.0.0.1:$((port + 30))/index.html"
  server=nginx measure load "flood 5 https://127.0.0.1:$((port + 30))/index.html"
  figure nginx "nginx: requests for a small file" "1/s a core" "$count / $cpu"
}

deliver_order() { operator order submit "$work/run/suspend.order"; load await-order; }
outage() {
  local start
  end authority
  offset=$((25 * 3600 * 1000)) program=(daymark --clock-file "$work/clock")
  write_clock
  load request range attest round
  sleep $((idle_seconds < 110 ? idle_seconds / 4 : 27)) # until the hosts' pauses have reached their limit
  spawn signer "${program[@]}" signer run --key "$work/keys/authority.key" --rules "$work/rules.json" "${access[@]}"
  start=$EPOCHREALTIME
  serve --issue "$work/terms.json"
  load await-licences
  figure outage "every GPU renewed after a day's outage" s "$EPOCHREALTIME - $start"
  ratio outage renewal_time "compared with open connections" times 3
  figure outage_memory "  peak memory" MiB "$(mebibytes VmHWM)"
}

fleet() {
  new_fleet daymark "$hosts" own enrolled
  serve
  load sync attest round
  measure_renewal renew_by_syncing
  figure renewal "authority CPU per renewal, from request to delivery" us "$cpu * 1e6 / $gpus"
  ratio old_renewal renewal "cff2357 needs this many times as much" ratio 30
  ratio renewal pipeline "compared with one process" times 6
  figure renewal_time "  every GPU renewed on open connections" s "$wall"
  figure sqlite "  renewals, with the hosts on the same cores" 1/s "$gpus / $wall"
  load attest-licences request
  measure renew_by_syncing
  figure attested_renewal "  CPU with the attestation that follows" us "$cpu * 1e6 / $gpus"
  measure load "idle $idle_seconds"
  figure idle "authority CPU per idle GPU and hour" ms "$cpu / $wall * 3600e3 / $gpus"
  ratio old_idle idle "cff2357 needs this many times as much" ratio 100
  figure idle_share "  share of a core, for $hosts connections" % "$cpu / $wall * 100" 10
  figure idle_memory "  memory" MiB "$(mebibytes VmRSS)" 1024
  measure load "flood 5 $authority/sync"
  figure empty "empty syncs" "1/s a core" "$count / $cpu"
  ratio empty nginx "compared with nginx" ratio 0.3
  operator order draft suspend --reason "a measurement" --for 12h --out "$work/run/suspend.order"
  measure operator order sign "$work/run/suspend.order" --key "$work/keys/owner.key" --key "$work/keys/regulator-a.key"
  grep -q "a suspension begins for $gpus GPUs" "$work/commands.log"
  figure consequences "a fleet-wide order signed, with its consequences" s "$wall" 2
  load expect-order
  measure deliver_order
  figure order "a fleet-wide order, from submission to the last host" s "$wall" 10
  measure load await-receipts await-rounds
  figure receipts "  until all receipts are stored" s "${value[order]} + $wall"
  outage
}

# A week of licences, as the authority schedules them. The hosts ask again as soon as they have their licences.
archive() {
  local first_bytes first_hour hour=0 batches=0 logged
  entries() { curl -sf --cacert "$work/tls.pem" "$authority/checkpoint" | sed -n 2p; }
  stored_bytes() { du -sB1 "$work/run/authority" | cut -f 1; }
  # The interval between batches depends on the charter's periods, so this part needs the defaults.
  jq 'del(.bounds)' "$work/fleet.json" >"$work/defaults.json"
  daymark charter new "$work/defaults.json" --out "$work/defaults.charter" >/dev/null
  new_fleet daymark "$hosts" own enrolled "$work/defaults.charter"
  jq '.validity_s = 7 * 86400' "$work/terms.json" >"$work/run/terms.json"
  jq '.validity = {least: "7d", most: "7d"}' "$work/rules.json" >"$work/run/rules.json"
  program=(daymark --clock-file "$work/clock")
  serve --issue "$work/run/terms.json"
  load sync attest request round
  spawn signer "${program[@]}" signer run --key "$work/keys/authority.key" --rules "$work/run/rules.json" "${access[@]}"
  load await-licences
  while ((batches == 0 || hour - first_hour < 7 * 24)); do
    "${program[@]}" clock advance 1h --timeout 5m >/dev/null 2>&1
    hour=$((hour + 1)) logged=$(entries)
    load attest-licences request round
    while [ "$(entries)" = "$logged" ]; do
      "${program[@]}" clock advance 1h --timeout 5m >/dev/null 2>&1
      hour=$((hour + 1))
    done
    load await-licences
    ((batches++ > 0)) || first_bytes=$(stored_bytes) first_hour=$hour
  done
  figure batch_interval "time between licence batches" h "($hour - $first_hour) / ($batches - 1)"
  figure archive "  the authority's growth in 400 days, from one week" GB "($(stored_bytes) - $first_bytes) / ($hour - $first_hour) * 400 * 24 / 1e9" 40
}

postgres() {
  local url="postgres:///postgres?host=$work/server&user=postgres"
  new_fleet daymark "$hosts" own enrolled
  spawn postgres tests/postgres/server.sh "$work/server" shared_buffers=1GB max_wal_size=4GB
  wait_for pg_isready -h "$work/server" -U postgres
  daymark authority move --from "$work/run/authority" --to "$url" >/dev/null
  store=(--store "$url")
  serve
  load sync attest round
  measure_renewal renew_by_syncing
  figure postgres "renewals on PostgreSQL, which shares the cores" 1/s "$gpus / $wall"
  ratio postgres sqlite "compared with SQLite" ratio 0.5
  end authority
}

enrol_all() {
  load apply round
  operator admit --all --key "$work/keys/maker.key" --key "$work/keys/owner.key" --key "$work/keys/authority.key"
  load await-enrolments
}
enrolment() {
  new_fleet daymark $((hosts / 10)) own new
  serve
  load sync
  measure enrol_all
  figure enrolment "$gpus GPUs enrolled, from request to receipt" s "$wall" 60
}

write_clock
make_keys
make_charter >/dev/null
mv "$work/fleet.charter" "$work/edition-3.charter"
jq '.edition = 2' "$work/fleet.json" >"$work/edition-2.json"
daymark charter new "$work/edition-2.json" --out "$work/edition-2.charter" >/dev/null
authority=https://127.0.0.1:$port
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=bench -addext subjectAltName=IP:127.0.0.1 \
  -keyout "$work/tls.key" -out "$work/tls.pem" 2>/dev/null
pin=$(daymark authority pin "$work/tls.pem")
access=(--authority "$authority" --tls-pin "$pin" --credential "$work/run/operator")
echo '{"validity_s": 86400, "allowance_teraops": 1000000000, "cluster_max": 8}' >"$work/terms.json"
echo '{"validity": {"least": "1d", "most": "1d"}, "allowance_teraops": {"least": 1, "most": 1000000000}, "cluster": {"least": 1, "most": 8},
  "job_classes": "any"}' >"$work/rules.json"
for part in "${parts[@]}"; do "$part"; done
