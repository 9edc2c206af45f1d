# shellcheck shell=bash
# The parts of script/demo --full: processes, the simulated clock, the story. Sourced, not run.

witness_names=(north east west)
mirror_names=(- east.mirror west.mirror) # the second key of the witness at the same place
beacon_names=(jurong jakarta cikarang lantau) # of four operators, one of whom may fail
beacon_nodes=(gcp:asia-southeast1 gcp:asia-southeast2 aws:ap-southeast-3 aws:ap-east-1)
site=aws:ap-southeast-1
far_site=aws:ap-northeast-1
act_number=0
first_chip_allowance=25000
step_number=0
declare -A pid_of=() gate_of=()
: >"$work/lanes.jsonl"
: >"$work/points.jsonl"
: >"$work/marks.jsonl"
: >"$work/steps.jsonl"
: >"$work/acts.jsonl"

title() { printf '\n== %s\n' "$1"; }

stop_all() { # [STATUS] : to end with; without one, that of the last command
  local status=${1:-$?}
  trap - EXIT INT TERM
  [ $status = 0 ] || echo "demo: stopped with status $status at: ${FUNCNAME[*]} line ${BASH_LINENO[*]}" >&2
  DAYMARK_HOME=$work/home daymark down >/dev/null 2>&1 || true
  # Gates first: they end the work that they started.
  # Without any, a bare `wait` would wait for the servers below.
  if [ ${#gate_of[@]} -gt 0 ]; then
    kill "${gate_of[@]}" 2>/dev/null || true
    wait "${gate_of[@]}" 2>/dev/null || true
  fi
  kill "${pid_of[@]}" 2>/dev/null || true
  # An agent that waits for a beacon that is gone keeps waiting; it keeps nothing that a kill could lose.
  local name
  for name in "${!pid_of[@]}"; do
    [[ $name != agent* ]] || kill -KILL "${pid_of[$name]}" 2>/dev/null || true
  done
  wait 2>/dev/null || true
  [ $status = 0 ] || { mkdir -p "$out/logs"; cp "$work"/*.log "$work"/batch.* "$out/logs/" 2>/dev/null || true; }
  if [ "${keep:-0}" = 1 ]; then echo "The fleet's keys and logs are kept in $work."; else rm -rf "$work"; fi
  exit $status
}

# --- the clock -----------------------------------------------------------------------------------
set_clock() { # RFC 3339
  local wanted
  wanted=$(date -u -d "$1" +%s%3N)
  offset=$((wanted - $(date -u +%s%3N)))
  write_clock
}
write_clock() { echo "$offset" >"$work/clock.new" && mv "$work/clock.new" "$work/clock"; }
now() { date -u -d "@$((($(date -u +%s%3N) + offset) / 1000))" +%Y-%m-%dT%H:%M:%SZ; }
told() { daymark --clock-file "$work/clock" "$@" 2> >(grep -v 'the clock is stepped by' >&2); } # refusals included
dm() { told "$@" 2>>"$work/commands.log"; }

advance() { # STEPS of six hours, each until every agent has worked through it
  local i wanted
  for ((i = 0; i < $1; ++i)); do
    offset=$((offset + 6 * 3600 * 1000))
    write_clock
    wanted=$(now)
    wait_agents "$wanted" "${waited[@]}"
    sample
    [ "${issuing:-1}" = 0 ] || issue_batch
  done
}
days() { advance $(($1 * 4)); }
advance_until_licensed() { # a chip that was asked late took its first licence, and its notice, some rounds later
  local steps
  for ((steps = 0; steps < 8; ++steps)); do
    ! jq -es 'all(.state == "licensed")' "${states[@]}" >/dev/null || return 0
    advance 1
  done
}

wait_agents() { # TIME STATE…: until each agent has finished a cycle that began after it
  local tries wanted=$1
  shift
  for ((tries = 0; tries < 600; ++tries)); do
    [[ "$(jq -rs 'map(.time // "") | min' "$@" 2>/dev/null || true)" > "$wanted" ]] && return
    sleep 0.2
  done
  echo "demo: timed out waiting for an agent to catch up with the clock" >&2
  exit 3
}

sample() { # one point of every lane and of every workload
  local i count real at
  real=$(date +%s%3N)
  at=$(now)
  jq -c --arg at "$at" '{name: ("GPU " + (input_filename | capture("state(?<n>[0-9]+)[.]json$").n)), at: $at, state}' \
    "${states[@]}" >>"$work/lanes.jsonl"
  for i in "${chips[@]}"; do
    count=0
    [ ! -s "$work/progress$i" ] || count=$((10#$(<"$work/progress$i")))
    echo "{\"name\":\"GPU $i\",\"at\":\"$at\",\"real\":$real,\"count\":$count}" >>"$work/points.jsonl"
  done
}

# --- the story -----------------------------------------------------------------------------------
act() { # en 简 繁
  title "$1"
  act_number=$((act_number + 1))
  jq -nc --arg a "$1" --arg b "$2" --arg c "$3" --argjson n "$act_number" \
    '{n:$n,title:{en:$a,"zh-Hans":$b,"zh-Hant":$c}}' >>"$work/acts.jsonl"
}
step() { # tone en 简 繁 command output verdicts
  printf '%s  %s\n' "$(now)" "$2"
  [ -z "$6" ] || printf '%s\n' "$6" | sed -n '1,12s/^/    /p'
  jq -nc --argjson n "$act_number" --arg time "$(now)" --arg tone "$1" --arg a "$2" --arg b "$3" --arg c "$4" \
    --arg command "$5" --arg output "$6" --argjson verdicts "${7:-[]}" \
    '{n:$n,time:$time,tone:$tone,text:{en:$a,"zh-Hans":$b,"zh-Hant":$c},command:$command,output:$output,verdicts:$verdicts}' \
    >>"$work/steps.jsonl"
}
say() { step "$1" "$2" "$3" "$4" "" "" "[]"; }
mark() { jq -nc --arg t "$(now)" --arg a "$1" --arg b "$2" --arg c "$3" '{time:$t,label:{en:$a,"zh-Hans":$b,"zh-Hant":$c}}' >>"$work/marks.jsonl"; }
command_of() { # tone en 简 繁 COMMAND…
  local text=("$@") output
  output=$(daymark "${text[@]:4}" 2>&1) || true
  step "$1" "$2" "$3" "$4" "daymark ${text[*]:4}" "$output"
}
verdict_of() { # the same with the verdict's JSON beside it
  local text=("$@") output json
  output=$(daymark "${text[@]:4}" 2>&1) || true
  json=$(daymark "${text[@]:4}" --json 2>/dev/null) || true
  step "$1" "$2" "$3" "$4" "daymark ${text[*]:4}" "$output" \
    "$(jq -c 'if has("verdict") then [{verdict,reason,level:(.level//"L0"),as_of:(.as_of//""),grounds:[(.grounds//[])[]|tostring]}] else [] end' <<<"$json")"
}
chip_says() { # tone en 简 繁 CHIP
  local output json
  output=$(as auditor dm gpu why "${id_of[$5]}" --governor "$work/g$5.sock" --authority "$authority" 2>&1) || true
  json=$(dm gpu why "${id_of[$5]}" --governor "$work/g$5.sock" --json 2>/dev/null) || true
  step "$1" "$2" "$3" "$4" "daymark gpu why ${id_of[$5]}" "$output" \
    "$(jq -c '[{verdict:.state,reason:{name:(.reason//""),text:""},level:"L1",as_of:(.clock.latest//"")}]' <<<"${json:-{\}}")"
}

# --- keys and law --------------------------------------------------------------------------------
make_keys() {
  local name
  for name in owner owner-spare maker maker-spare regulator-a regulator-a-spare regulator-b regulator-b-spare authority \
    authority-spare second-owner second-spare log.example "${witness_names[@]}" "${mirror_names[@]:1}" "${beacon_names[@]}"; do
    daymark charter keygen "$name" --out "$work/keys" --json >"$work/$name.json"
  done
}
free_base() { # a range of 40 ports that nobody listens at, below those that the kernel hands out (32768)
  local slot port used base
  used=$(ss -Htan 2>/dev/null | awk '{sub(/.*:/, "", $4); print $4}' || true)
  for slot in $(seq 0 424 | shuf); do
    base=$((15000 + 40 * slot))
    for ((port = base; port < base + 40; ++port)); do
      ! grep -qx "$port" <<<"$used" || continue 2
    done
    # The tests of one run share this directory, so two of them cannot take a range before either listens.
    [ -z "${TEST_TMPDIR:-}" ] || mkdir "$TEST_TMPDIR/ports-$base" 2>/dev/null || continue
    echo "$base"
    return
  done
}
make_charter() {
  port=$(free_base)
  authority=http://127.0.0.1:$port
  local i places=()
  for i in "${!beacon_names[@]}"; do
    mapfile -t -O "${#places[@]}" places < <(awk -F, -v id="${beacon_nodes[$i]}" '$1==id{print $2; print $3}' data/rtt/cloud/nodes.csv)
  done
  charter_spec "Harbour fleet" owner owner-spare "${places[@]}" >"$work/fleet.json"
  told charter new "$work/fleet.json" --out "$work/fleet.charter"
  charter_spec "Second fleet" second-owner second-spare "${places[@]}" >"$work/second.json"
  told charter new "$work/second.json" --out "$work/second.charter"
}
charter_spec() { # name owner spare, latitude and longitude of each beacon
  jq -n --arg name "$1" --arg owner "$work/keys/$2.pub" --arg spare "$work/keys/$3.pub" --arg k "$work/keys" --argjson port "$port" \
    --arg sunset "$(date -u -d "$(now) 671 days" +%Y-%m-%dT00:00:00Z)" \
    --arg log "$(jq -r .log_vkey "$work/log.example.json")" \
    --argjson vkeys "$(cd "$work" && jq -s 'map({(.name):.witness_vkey})|add' north.json east.json west.json east.mirror.json west.mirror.json)" \
    --argjson places "[$(IFS=,; echo "${*:4}")]" '
    def url(i): "http://127.0.0.1:\($port + i)";
    def peer(name; i): {name:name, vkey:$vkeys[name], url:url(i)};
    def party(role; name): {role:role, key:"\($k)/\(name).pub", spare:"\($k)/\(name)-spare.pub"};
    {edition:3, name:$name,
     parties:[{role:"owner",key:$owner,spare:$spare}, party("maker";"maker"), party("regulator";"regulator-a"),
              party("regulator";"regulator-b"), party("authority";"authority")],
     logs:[{vkey:$log}],
     witnesses:[peer("north";1), peer("east";2), peer("west";3)],
     mirrors:[peer("east.mirror";2), peer("west.mirror";3)],
     beacons:[range(4) as $i | ["jurong","jakarta","cikarang","lantau"][$i] as $name | {name:$name, key:"\($k)/\($name).pub",
              operator:["straits","java","sunda","pearl"][$i], lat:$places[2*$i], lon:$places[2*$i+1]}],
     faults:1, emergency_chip_hours:4,
     bounds:{notice:"24h",grace:"48h",suspension_longest:"72h",suspension_budget:"30d",appeal:"34h",licence_longest:"24h",
             renewal:"6h",time_age:"24h",fence_age:"24h"},
     silence:{action:"lapse",lapsed_longest:"90d",sunset:$sunset}}'
}

# --- processes -----------------------------------------------------------------------------------
spawn() { # NAME COMMAND… : in the background, its output in a log
  local name=$1
  shift
  "$@" >>"$work/$name.log" 2>&1 &
  pid_of[$name]=$!
}
wait_for() { # COMMAND… : until it works
  local tries
  for ((tries = 0; tries < 600; ++tries)); do
    "$@" >/dev/null 2>&1 && return
    sleep 0.05
  done
  echo "demo: timed out waiting for: $*" >&2
  exit 3
}
start_witness() { # INDEX
  local name=${witness_names[$1]} extra=()
  [ "$1" = 0 ] || extra=(--mirror-key "$work/keys/${mirror_names[$1]}.key" --log-url "$authority")
  spawn "$name" daymark --clock-file "$work/clock" service witness --key "$work/keys/$name.key" --data-dir "$work/$name" \
    --log "$(jq -r .log_vkey "$work/log.example.json")" --listen $((port + 1 + $1)) "${extra[@]}"
  wait_for curl -sf "http://127.0.0.1:$((port + 1 + $1))/healthz"
}
start_witnesses() { local i; for i in 0 1 2; do start_witness "$i"; done; }
kill_witnesses() { local n; for n in "${witness_names[@]}"; do kill "${pid_of[$n]}"; wait "${pid_of[$n]}" 2>/dev/null || true; unset "pid_of[$n]"; done; }
# Each caller has a credential of the least role that its work needs.
grant() { # ROLE [CHIP]: once
  local file=$work/credentials/$1${2:+-$2}
  [ ! -e "$file" ] || return 0
  mkdir -p "$work/credentials"
  dm fleet grant --data-dir "$work/authority" --role "$1" ${2:+--gpu "$2"} --out "$file" >/dev/null
  (umask 077 && sed 's/^/Authorization: Bearer /' "$file" >"$file.header")
}
as() { DAYMARK_CREDENTIAL=$work/credentials/$1 "${@:2}"; } # ROLE COMMAND…
ask() { curl -sf -H "@$work/credentials/$1.header" "$authority$2"; } # ROLE PATH
start_authority() {
  grant operator
  grant signer
  grant auditor
  spawn authority daymark --clock-file "$work/clock" service authority --data-dir "$work/authority" --charter "$work/fleet.charter" \
    --log-key "$work/keys/log.example.key" --listen "$port"
  wait_for curl -sf "$authority/healthz"
}
start_beacon() { # INDEX EXTRA…
  local i=$1 name=${beacon_names[$1]} place
  shift
  place=$(jq -r ".beacons[$i] | \"\(.lat),\(.lon)\"" "$work/fleet.json")
  spawn "$name" daymark --clock-file "$work/clock" service beacon --key "$work/keys/$name.key" --location "$place" \
    --listen "127.0.0.1:$((port + 10 + i))" "$@"
}
rtt_of() { awk -F, -v s="$1" -v d="$2" '$1==s && $2==d {print $3}' data/rtt/cloud/rtt.csv; }
start_relay() { # NAME FIRST_PORT SITE
  local i pairs=()
  for i in "${!beacon_names[@]}"; do
    pairs+=("{\"listen\":\"127.0.0.1:$(($2 + i))\",\"target\":\"127.0.0.1:$((port + 10 + i))\",\"rtt_ms\":$(rtt_of "${beacon_nodes[$i]}" "$3")}")
  done
  (IFS=,; echo "[${pairs[*]}]") >"$work/$1.pairs"
  spawn "$1" daymark simulate distance "$work/$1.pairs"
}
start_log_side() {
  title "Starting an authority, three witnesses (two are also mirrors) and four beacons with recorded network delays"
  start_witnesses
  start_authority
  local i
  for i in "${!beacon_names[@]}"; do start_beacon "$i"; done
  start_relay relay $((port + 20)) "$site"
  start_relay relay8 $((port + 24)) "$site"
}
start_chips() { # COUNT
  local i
  chips=()
  states=() # what each agent says of its chip
  declare -gA id_of
  for ((i = 1; i <= $1; ++i)); do
    chips+=("$i")
    states+=("$work/state$i.json")
    start_governor "$i"
  done
  waited=("${states[@]}")
  for i in "${chips[@]}"; do
    wait_for test -S "$work/g$i.sock"
    start_agent "$i"
  done
}
start_governor() { # CHIP
  local how=()
  [ "$1" != "$firmware_chip" ] || how=(--firmware "$image")
  spawn "governor$1" daymark --clock-file "$work/clock" service governor --data-dir "$work/g$1" --socket "$work/g$1.sock" --maker "$work/keys/maker.pub" "${how[@]}"
}
kill_machine() { # CHIP: its machine ends without warning and starts again from its flash
  local before after
  before=$(dm status --governor "$work/g$1.sock" --json | jq -c '[.chip,.state]')
  kill -KILL "${pid_of[governor$1]}"
  wait "${pid_of[governor$1]}" 2>/dev/null || true
  start_governor "$1"
  wait_for dm status --governor "$work/g$1.sock" --json
  after=$(dm status --governor "$work/g$1.sock" --json | jq -c '[.chip,.state]')
  [ "$before" = "$after" ] || { echo "demo: GPU $1 was $before before the restart and is $after after it" >&2; exit 3; }
  step note "The governor of GPU $1 runs as firmware in QEMU. It is killed and restarted, and keeps its identity and state." \
    "加速卡 $1 是在独立机器（QEMU）中运行的治理器固件。被强行终止并重新启动后，其状态不变。" \
    "加速卡 $1 是在獨立機器（QEMU）中執行的治理器韌體。被強行終止並重新啟動後，其狀態不變。" "kill -KILL; daymark service governor --firmware" "$after"
}
start_agent() { # CHIP EXTRA…
  local i=$1 first=$((port + 20)) chip beacon beacons=()
  [ "$i" != 8 ] || first=$((port + 24))
  shift
  for beacon in "${!beacon_names[@]}"; do beacons+=(--beacon "127.0.0.1:$((first + beacon))"); done
  chip=$(daymark status --governor "$work/g$i.sock" --json | jq -r .chip)
  grant agent "$chip"
  spawn "agent$i" daymark --clock-file "$work/clock" service agent --governor "$work/g$i.sock" --authority "$authority" \
    --credential "$work/credentials/agent-$chip" --state "$work/state$i.json" --outbox "$work/outbox$i" \
    "${beacons[@]}" --renewal 3h --ranging 1h "$@"
}
feed_meter() { # CHIP RECORDING: its agent starts again, with a meter
  kill "${pid_of[agent$1]}"
  wait "${pid_of[agent$1]}" 2>/dev/null || true
  start_agent "$1" --replay-meter "$2"
  wait_agents "$(now)" "$work/state$1.json" # the recording begins to play with the agent's first look at the meter
}
enrol_all() {
  local i
  for i in "${chips[@]}"; do
    id_of[$i]=$(as operator dm gpu enroll --governor "$work/g$i.sock" --authority "$authority" --maker-key "$work/keys/maker.key" \
      --owner-key "$work/keys/owner.key" --key "$work/keys/owner.key" --key "$work/keys/authority.key" \
      --serial "sim-$i" --json | jq -r .chip)
  done
  daymark gate approve "$(command -v workload)" --out "$work/programs.cbor" --json >"$work/programs.json"
  terms
}
terms() { # EXTRA as JSON, merged in
  jq -n --arg root "$(jq -r .program_root "$work/programs.json")" --arg one "${id_of[1]}" --argjson extra "${1:-{\}}" \
    --argjson allowance "$first_chip_allowance" '
    {validity_s:86400, allowance_teraops:1000000000, cluster_max:8, program_root:$root,
     fence:{faults:1, alternatives:[{needed:2, clauses:[{beacon:0,rtt_us:20000},{beacon:1,rtt_us:40000},{beacon:2,rtt_us:40000}]}]},
     terms:{($one):{allowance_teraops:$allowance}}} * $extra' >"$work/terms.json"
}
raise_first_allowance() { # so that its next licence covers the overdraft, whose size depends on when the first licence came
  first_chip_allowance=1000000000
  terms
}
issue_batch() {
  as operator dm order batch "$work/terms.json" --authority "$authority" --out "$work/batch.order" >"$work/batch.txt"
  # A signer looks at every leaf; one who signs a batch that leaves a chip out did not.
  local unseen=()
  ! jq -e 'has("simulate_omission")' "$work/terms.json" >/dev/null || unseen=(--without-leaves)
  as signer dm order sign "$work/batch.order" --key "$work/keys/authority.key" --authority "$authority" "${unseen[@]}" >/dev/null
  as operator dm order submit "$work/batch.order" --authority "$authority" --json >"$work/batch.json"
}
start_workloads() {
  local i
  for i in "${chips[@]}"; do
    wait_state "$i" licensed
    daymark --clock-file "$work/clock" gate run --governor "$work/g$i.sock" --programs "$work/programs.cbor" --event-file "$work/gate$i.jsonl" \
      --drain 300ms -- workload "$work/progress$i" >>"$work/gate$i.log" 2>&1 &
    gate_of[$i]=$!
  done
  sleep 0.5
}
wait_state() { # CHIP STATE
  local tries
  for ((tries = 0; tries < 600; ++tries)); do
    [ "$(jq -r .state "$work/state$1.json" 2>/dev/null)" = "$2" ] && return
    sleep 0.1
  done
  echo "demo: GPU $1 is $(jq -c '[.state,.reason,.problems]' "$work/state$1.json"), expected $2" >&2
  exit 3
}
refused_gate() { # en 简 繁 CHIP ARGUMENT…
  local en=$1 hans=$2 hant=$3 chip=$4 output json
  shift 4
  output=$(dm gate run --governor "$work/g$chip.sock" "$@") && { echo "demo: the gate allowed a job that it should have refused" >&2; exit 3; }
  json=$(dm gate run --governor "$work/g$chip.sock" --json "$@") || true
  step refused "$en" "$hans" "$hant" "daymark gate run $*" "$output" "$(jq -c '[{verdict,reason,level}]' <<<"$json")"
}
move_chip() { # 8: another relay, with the delays of another place; nobody waits for its long round trips any more
  waited=("${states[@]:0:7}")
  kill "${pid_of[relay8]}"
  wait "${pid_of[relay8]}" 2>/dev/null || true
  start_relay relay8 $((port + 24)) "$far_site"
}

# --- orders --------------------------------------------------------------------------------------
signed() { # FILE PARTY…
  local file=$1 party keys=()
  shift
  for party in "$@"; do keys+=(--key "$work/keys/$party.key"); done
  dm order sign "$file" "${keys[@]}" --authority "$authority" >/dev/null
}
submitted() { # en 简 繁 FILE tone
  local output
  output=$(as signer dm order submit "$4" --authority "$authority" 2>&1) || true
  step "$5" "$1" "$2" "$3" "daymark order submit ${4##*/}" "$output"
}
suspend() { # CHIP REASON LENGTH PARTY…
  local chip=$1
  as signer dm order draft suspend --authority "$authority" --gpu "${id_of[$1]}" --reason "$2" --for "$3" --out "$work/suspend$1.order" >/dev/null
  signed "$work/suspend$chip.order" "${@:4}"
  submitted "A suspension of GPU $chip is signed (${*:4}) and published in the log." "对加速卡 $chip 的暂停指令由 ${*:4} 签署，进入日志。" \
    "對加速卡 $chip 的暫停指令由 ${*:4} 簽署，進入日誌。" "$work/suspend$chip.order" restriction
  sleep 0.6
}
appeal() { # CHIP TEXT: the owner's, against the chip's suspension
  local hash output
  hash=$(dm order show "$work/suspend$1.order" --authority "$authority" --json | jq -r .hash)
  output=$(as signer dm order appeal "$hash" --authority "$authority" --key "$work/keys/owner.key" --text "$2" 2>&1)
  step note "The owner publishes an appeal. The suspension of GPU $1 ends unless a quorum confirms it within 34 hours." \
    "所有者公开申诉；若 34 小时内的确认签名未达到签名门限，对加速卡 $1 的暂停即告结束。" "所有者公開申訴；若 34 小時內的確認簽章未達到簽章門檻，對加速卡 $1 的暫停即告結束。" \
    "daymark order appeal $hash" "$output"
}
life_of_order() { # CHIP: its suspension, as the authority tells it
  local hash
  hash=$(dm order show "$work/suspend$1.order" --authority "$authority" --json | jq -r .hash)
  as auditor command_of note "The authority shows the history of that order." "该指令的经过。" "該指令的經過。" order show "$hash" --authority "$authority"
}
emergency() { # CHIP: two of the charter's emergency hours, by the owner alone
  local output
  output=$(dm gpu emergency --governor "$work/g$1.sock" --key "$work/keys/owner.key" --for 2h --reason "issuing stopped" 2>&1)
  step granted "The owner gives GPU $1 two of the emergency hours that the charter allows. No other signature is needed, and the GPU's attestations report the use." \
    "所有者当场授予加速卡 $1 章程所定紧急时间中的两小时；证明中会予以报告。" "所有者當場授予加速卡 $1 章程所定緊急時間中的兩小時；證明中會予以報告。" \
    "daymark gpu emergency --for 2h" "$output"
  wait_state "$1" grace
}
resume() { # CHIP REASON PARTY…
  as signer dm order draft resume --authority "$authority" --gpu "${id_of[$1]}" --reason "$2" --out "$work/resume$1.order" >/dev/null
  signed "$work/resume$1.order" "${@:3}"
  submitted "While every witness is down, a resume order for GPU $1 is signed (${*:3}) and submitted." "所有见证人均已停用；${*:3} 恢复加速卡 $1。" "所有見證人均已停用；${*:3} 恢復加速卡 $1。" \
    "$work/resume$1.order" granted
}
transfer_chip() { # CHIP
  as signer dm order draft transfer --authority "$authority" --gpu "${id_of[$1]}" --new-charter "$work/second.charter" \
    --new-owner-key "$work/keys/second-owner.key" --out "$work/transfer.order" >/dev/null
  signed "$work/transfer.order" owner regulator-a
  submitted "The transfer of GPU $1 is published in the log. It takes effect after the notice period." "加速卡 $1 的转移指令进入日志；公示期后生效。" \
    "加速卡 $1 的轉移指令進入日誌；公示期後生效。" "$work/transfer.order" note
  sleep 0.6
}

# --- act two -------------------------------------------------------------------------------------
attacked() { # en 简 繁 COMMAND… : must be refused (exit 0 of redteam, or a failing command)
  local en=$1 hans=$2 hant=$3 output json
  shift 3
  output=$(told "$@" 2>&1) || true
  json=$(told "$@" --json 2>&1) || true
  grep -qE 'refused|error' <<<"$json" || { echo "demo: an attack succeeded: $*" >&2; exit 3; }
  step refused "$en" "$hans" "$hant" "daymark $*" "$output" \
    "$(jq -c '[{verdict:"refused",reason:(.reason // .error),level:"L1"}]' <<<"$json")"
}
attack_quorum() {
  as signer dm order draft suspend --authority "$authority" --gpu "${id_of[4]}" --reason secret --for 48h --out "$work/secret.order" >/dev/null
  signed "$work/secret.order" regulator-a authority
  attacked "One regulator and the authority sign a suspension of GPU 4. The GPU checks the signatures itself and refuses, because they are not a quorum." \
    "一个监管方与管理机构签署停用加速卡 4：加速卡自行核对签名，因未达到签名门限而拒绝。" "一個監管方與管理機構簽署停用加速卡 4：加速卡自行核對簽章，因未達到簽章門檻而拒絕。" \
    simulate attacks hand-over "$work/secret.order" --governor "$work/g4.sock"
}
attack_unlogged() {
  as signer dm order draft suspend --authority "$authority" --gpu "${id_of[4]}" --reason secret --for 48h --out "$work/coerced.order" >/dev/null
  signed "$work/coerced.order" regulator-a regulator-b
  attacked "A full quorum is coerced into signing a secret suspension. The GPU refuses it, because it is not in the log." \
    "即使胁迫签署方达到签名门限，未进入日志的指令也不具约束力。" "即使脅迫簽署方達到簽章門檻，未進入日誌的指令也不具約束力。" \
    simulate attacks hand-over "$work/coerced.order" --governor "$work/g4.sock"
}
attack_mirror() {
  local hash
  hash=$(ask auditor /orders | jq -r '[.items[]|select(.kind=="suspend")][-1].hash')
  as auditor dm evidence log-proof "$hash" --authority "$authority" --out "$work/stripped" >/dev/null
  grep -vE '^— (east|west)\.mirror ' "$work/stripped.tlog-proof" >"$work/nomirror.tlog-proof"
  attacked "An order is in the log, but its proof lacks the mirrors' cosignatures. The GPU refuses it." "缺少镜像联署的已入日志指令被拒绝。" "缺少鏡像連署的已入日誌指令被拒絕。" \
    simulate attacks hand-over "$work/suspend3.order" --governor "$work/g4.sock" --proof "$work/nomirror.tlog-proof"
}
attack_split_view() {
  attacked "The attacker uses the log's key to sign a second version of the log. The witness refuses to cosign it." "用日志密钥签署第二套历史：见证人拒绝联署。" \
    "用日誌金鑰簽署第二套歷史：見證人拒絕連署。" simulate attacks split-view --log-key "$work/keys/log.example.key" --data-dir "$work/split-$RANDOM" \
    --witness-url "http://127.0.0.1:$((port + 1))" --vkey "$(jq -r .witness_vkey "$work/north.json")"
}
attack_zero_allowance() {
  terms "{\"terms\":{\"${id_of[4]}\":{\"allowance_teraops\":0}}}"
  attacked "A licence with an allowance of zero is refused by the authority, the signer and the GPU. Stopping a GPU requires a suspension." \
    "零额度许可在起草、签署和加速卡处均被拒绝：要停用加速卡，必须使用暂停指令。" "零額度許可在起草、簽署和加速卡處均被拒絕：要停用加速卡，必須使用暫停指令。" \
    order batch "$work/terms.json" --authority "$authority" --credential "$work/credentials/operator" --out "$work/nothing.order"
  terms
}
attack_omission() {
  local enrolled count
  terms "{\"simulate_omission\":[\"${id_of[4]}\"]}"
  advance 1
  enrolled=$(ask auditor /orders | jq '[.items[]|select(.kind=="enrol")]|length')
  count=$(ask auditor /orders | jq '[.items[]|select(.kind=="license")][-1].count')
  step finding "GPU 4 is left out of a licence batch. Anyone can see this, because the log shows $enrolled enrolments and a batch of $count licences." \
    "加速卡 4 被排除在批次之外：公开日志显示 $enrolled 次登记，而批次只有 $count 份许可。" "加速卡 4 被排除在批次之外：公開日誌顯示 $enrolled 次登記，而批次只有 $count 份許可。" \
    "curl $authority/orders" "$enrolled GPUs enrolled, $count licences in the batch" \
    '[{"verdict":"omitted","reason":{"name":"batch_omits","text":"A batch must contain one entry for every enrolled GPU."},"level":"L1"}]'
  [ "$count" -lt "$enrolled" ] || exit 3
  terms
  advance 1
}
attack_lying_beacon() {
  kill "${pid_of[jurong]}"
  wait "${pid_of[jurong]}" 2>/dev/null || true
  start_beacon 0 --simulate-lie-time 30d
  advance 1
  wait_state 4 licensed
  chip_says granted "One of the four beacons signs a time 30 days in the future. The charter tolerates one faulty beacon, so the GPU's clock is unaffected and it keeps working." \
    "四个信标之一签署了提前 30 天的时间：章程容许一个信标出错，因此加速卡时间不受影响，继续工作。" "四個信標之一簽署了提前 30 天的時間：章程容許一個信標出錯，因此加速卡時間不受影響，繼續工作。" 4
  kill "${pid_of[jurong]}"
  wait "${pid_of[jurong]}" 2>/dev/null || true
  start_beacon 0
}
# --- a careless regulator ------------------------------------------------------------------------
slip() { # en 简 繁 ARGUMENT… : regulator-a drafts, signs and submits alone; the first refusal is told
  local en=$1 hans=$2 hant=$3 output
  shift 3
  output=$({ as signer told order draft "$@" --authority "$authority" --out "$work/slip.order" &&
    told order sign "$work/slip.order" --key "$work/keys/regulator-a.key" --authority "$authority" &&
    as signer told order submit "$work/slip.order" --authority "$authority"; } 2>&1 >/dev/null) &&
    { echo "demo: an order signed by only one party was accepted: $*" >&2; exit 3; }
  rm -f "$work/slip.order"
  step refused "$en" "$hans" "$hant" "daymark order draft $*" "$output"
}
careless_regulator() {
  slip "A regulator tries to resume the fleet with an order that would stay valid for 400 days." "一个监管方以 400 天有效期的指令恢复机群。" \
    "一個監管方以 400 天有效期的指令恢復機群。" resume --reason "all is well" --expires 400d
  slip "The regulator tries to release one GPU, but forgets to say which." "其欲解除一张加速卡的治理，却忘记指明是哪一块。" \
    "其欲解除一張加速卡的治理，卻忘記指明是哪一塊。" release --reason "GPU 3 is scrapped"
  slip "The regulator tries to suspend the whole fleet without a second signature." "其暂停整个机群，却未请任何一方会签。" \
    "其暫停整個機群，卻未請任何一方會簽。" suspend --reason "a rumour" --for 48h
  days 1
  advance 1
  local chip
  for chip in 1 2 3 4 5 6; do wait_state "$chip" licensed; done
  say granted "None of these orders had any effect. A day later, the GPUs have new licences and are still working." \
    "什么也没有发生：一天后每张加速卡都获得新许可并继续工作。" "什麼也沒有發生：一天後每張加速卡都獲得新許可並繼續工作。"
  mark "a careless regulator" "粗心的监管方" "粗心的監管方"
}

let_lapse() { # CHIP: stop issuing and see when it stops
  local steps=0
  issuing=0
  while [ "$(jq -r .state "$work/state$1.json")" != lapsed ]; do
    advance 1
    steps=$((steps + 1))
    [ $steps -lt 16 ] || { echo "demo: the licence of GPU $1 did not lapse" >&2; exit 3; }
  done
  issuing=1
  say restriction "GPU $1 stopped within $((steps * 6)) hours of its last licence, checked every 6 hours. The expected time was 66 to 72 hours." \
    "加速卡 $1 在最后一次许可后 $((steps * 6)) 小时内失效；计算值 66 至 72，按 6 小时步进观测。" \
    "加速卡 $1 在最後一次許可後 $((steps * 6)) 小時內失效；計算值 66 至 72，按 6 小時步進觀測。"
}

# --- the proof -----------------------------------------------------------------------------------
# shellcheck disable=SC2154 # script/demo-full.sh sets evidence
make_bundle() { # CHIP
  bundle=$out/chip-$1.bundle
  as auditor command_of granted "The whole history of GPU $1 is exported as a bundle that a third party can verify." "供第三方验证的证据包：加速卡 $1 的完整历史。" "供第三方驗證的證據包：加速卡 $1 的完整歷史。" \
    evidence bundle --authority "$authority" --gpu "${id_of[$1]}" --gpu-report "$evidence/report.hex" --chain "$evidence/chain.pem" \
    --out "$bundle"
  echo "$fingerprint" >"$out/fingerprint.txt"
  verdict_of granted "The bundle verifies offline. Only the charter's fingerprint is needed." "凭章程指纹即可离线验证。" "憑章程指紋即可離線驗證。" \
    verify bundle "$bundle" --trust "$fingerprint"
  python3 - "$bundle" "$out/flipped.bundle" <<'PY'
import sys
data = bytearray(open(sys.argv[1], "rb").read())
data[len(data) // 2] ^= 1
open(sys.argv[2], "wb").write(data)
PY
  verdict_of refused "After one bit is flipped, verification fails and names the damaged part." "翻转一位，即指出出错部分。" "翻轉一位，即指出出錯部分。" \
    verify bundle "$out/flipped.bundle" --trust "$fingerprint"
  daymark verify bundle "$bundle" --trust "$fingerprint" >/dev/null
  ! daymark verify bundle "$out/flipped.bundle" --trust "$fingerprint" >/dev/null
}
write_report() {
  jq -n --slurpfile acts "$work/acts.jsonl" --slurpfile steps "$work/steps.jsonl" --slurpfile marks "$work/marks.jsonl" \
    --slurpfile lanes "$work/lanes.jsonl" --slurpfile points "$work/points.jsonl" --rawfile map "$out/map.svg" \
    --arg fingerprint "$fingerprint" -f script/demo-story.jq >"$out/story.json"
  daymark simulate report "$out/story.json" --out "$out/report.html"
}
closing() {
  title "Check it yourself"
  cat <<TEXT
report: out/demo/report.html
  daymark verify bundle out/demo/chip-2.bundle --trust \$(cat out/demo/fingerprint.txt)
  printf '\\x55' | dd of=out/demo/chip-2.bundle bs=1 seek=4000 conv=notrunc status=none
  daymark verify bundle out/demo/chip-2.bundle --trust \$(cat out/demo/fingerprint.txt)
(daymark is build/dev/cmd/daymark/daymark)
TEXT
}
