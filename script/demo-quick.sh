# shellcheck shell=bash disable=SC2154 # script/demo sets work, out and keep
# The demo: one step for each function of Daymark. Sourced by script/demo. It needs no tools beyond Debian's base system.
# Every result that it prints is read from a command's output, and the demo stops if a command gives another result.
. script/demo-report.sh

export DAYMARK_HOME=$work/fleet
keys=$DAYMARK_HOME/law/keys
echo 0 >"$work/clock"

# Slurm's prolog would write these records. The two jobs share gpu3.
export DAYMARK_JOBS=$work/jobs
mkdir "$DAYMARK_JOBS"
printf '%s\n' SLURM_JOB_ID=1 SLURM_JOB_GPUS=2,3 SLURM_JOB_ACCOUNT=physics >"$DAYMARK_JOBS/slurm-1"
printf '%s\n' SLURM_JOB_ID=2 SLURM_JOB_GPUS=3 SLURM_JOB_ACCOUNT=chemistry >"$DAYMARK_JOBS/slurm-2"
today=$(date -u +%F)
tomorrow=$(date -u -d tomorrow +%F)

finish() {
  local status=$?
  trap - EXIT
  daymark down >/dev/null 2>&1 || true
  if [ $status != 0 ] && [ $status != 130 ] && cp -r "$DAYMARK_HOME/log" "$out/logs" 2>/dev/null; then
    echo "The fleet's logs are in $(shown "$out/logs")." >&2
  fi
  [ "$keep" = 1 ] || rm -rf "$work"
  exit $status
}
trap finish EXIT

fail() { printf 'The demo failed: %s\n%s\n' "$1" "$output" >&2; exit 3; } # WHAT

# Runs daymark on the simulated simulate clock and leaves what it printed in `output`.
attempt() { # ARGUMENT…
  local status=0
  output=$(daymark --clock-file "$work/clock" "$@" 2>&1) || status=$?
  output=$(grep -v 'the clock is stepped by' <<<"$output" || true)
  return $status
}
quietly() { attempt "$@" || fail "daymark $*"; }                 # ARGUMENT…
run() { quietly "$@"; record_command "$@"; }                     # ARGUMENT… : also shown in the report
expect() { [[ $output =~ $1 ]] || fail "expected \"$1\" in:"; } # PATTERN : leaves its groups in BASH_REMATCH
refused() { # ERROR ARGUMENT…
  ! attempt "${@:2}" || fail "this should have been refused: daymark ${*:2}"
  expect "\($1\)"
  record_command "${@:2}"
}

expect_gpus() { # COUNT PATTERN : so many lines of `daymark status` must match
  quietly status
  [ "$(grep -cE "$2" <<<"$output")" = "$1" ] || fail "expected $1 GPUs with \"$2\" in:"
}

# Returns when the services have caught up. The limit leaves room for an emulated CPU.
advance_clock() { quietly simulate clock advance "$1" --timeout 5m; } # DURATION

order() { # KIND SIGNER SIGNER ARGUMENT… : drafts an order, signs it with two parties' keys and submits it
  run order draft "$1" "${@:4}" --out "$work/$1.order"
  run order sign "$work/$1.order" --key "$keys/$2.key" --key "$keys/$3.key"
  run order submit "$work/$1.order"
}

echo
echo "Daymark demo: the GPUs and the clock are simulated; the inputs of steps 2, 4 and 5 are real recordings."

step "Enrol eight GPUs" "登记八块 GPU" "登記八塊 GPU"
run up --detach --gpu-source simulated:8
expect 'fingerprint +([0-9a-f]{64})'
fingerprint=${BASH_REMATCH[1]}
advance_clock 0s
expect_gpus 8 '  observing '
record_command status
result granted "8 simulated H100s are enrolled under a charter, which says who must sign each kind of order." \
  "8 块模拟 H100 已按章程登记；章程规定每类指令须由谁签署。" "8 塊模擬 H100 已按章程登記；章程規定每類指令須由誰簽署。"

step "Verify a real H100's attestation report" "验证真实 H100 的证明报告" "驗證真實 H100 的證明報告"
evidence=data/evidence/nvidia/h100-550.90.07
run verify $evidence/report.hex --chain $evidence/chain.pem --as-of 2025-08-21T12:00:00Z
expect ': genuine .* as of ([0-9-]+).*driver +([0-9.]+)'
day=${BASH_REMATCH[1]} driver=${BASH_REMATCH[2]}
result granted "A GPU certified by NVIDIA signed the report (driver $driver), as of $day. Revocation was not checked." \
  "截至 $day，该报告由 NVIDIA 认证的 GPU 签署（驱动 $driver）。未检查吊销状态。" "截至 $day，該報告由 NVIDIA 認證的 GPU 簽署（驅動 $driver）。未檢查撤銷狀態。"

step "Issue a licence" "签发许可" "簽發許可"
# The charter of `daymark up` lets a GPU keep working when its licence ends. This amendment makes it stop.
run charter amend "$work/next.charter" --charter "$DAYMARK_HOME/law/fleet.charter" --silence lapse
order amend owner regulator --new-charter "$work/next.charter"
quietly down
run up --detach --enforce
advance_clock 0s
expect_gpus 8 'new licence takes effect in [0-9]'
advance_clock 73h
expect_gpus 8 '  licensed '
record_command status
output=$(<"$DAYMARK_HOME/terms.json")
expect '"validity_s": ([0-9]+).*"cluster_max": ([0-9]+)'
days=$((BASH_REMATCH[1] / 86400)) cluster=${BASH_REMATCH[2]}
result granted "After 3 days of public notice, all 8 GPUs are licensed: $days days at a time, for jobs of up to $cluster GPUs." \
  "公示 3 天后，8 块 GPU 全部获得许可：每次 $days 天，作业最多使用 $cluster 块 GPU。" "公示 3 天後，8 塊 GPU 全部獲得許可：每次 $days 天，作業最多使用 $cluster 塊 GPU。"

step "Prove a location from measured round-trip times" "根据实测往返时延证明位置" "根據實測往返時延證明位置"
run locate --nodes data/rtt/cloud/nodes.csv --rtt data/rtt/cloud/rtt.csv --target aws:ap-southeast-1 --near 1.35,103.82 --within 500 \
  --svg "$out/map.svg"
expect ': inside .*: ([0-9.]+) ms, so within'
delay=${BASH_REMATCH[1]}
result granted "A cloud server answered a probe in Singapore in $delay ms, so it was within 500 km of the city." \
  "一台云服务器在 $delay 毫秒内应答了新加坡的探测点，因此当时距该市不超过 500 公里。" "一台雲端伺服器在 $delay 毫秒內回應了新加坡的探測點，因此當時距該市不超過 500 公里。"

step "Meter a real training run, and write a statement" "计量一次真实训练，并出具对账单" "計量一次真實訓練，並出具對帳單"
run usage telemetry data/telemetry/h100_nanogpt_baseline.csv --gpu-model h100-sxm
expect ': ([0-9]+) GPUs, ([0-9.]+) GPU-hours, ([0-9.]+) kWh'
gpus=${BASH_REMATCH[1]} used=${BASH_REMATCH[2]} energy=${BASH_REMATCH[3]}
result note "Training nanoGPT on $gpus H100s used $used GPU hours and $energy kWh, according to the host's telemetry." \
  "据主机遥测，在 $gpus 块 H100 上训练 nanoGPT 用了 $used GPU 小时和 $energy 千瓦时。" "據主機遙測，在 $gpus 塊 H100 上訓練 nanoGPT 用了 $used GPU 小時和 $energy 千瓦時。"
run usage statement --from "$today" --to "$tomorrow" --account physics --out "$out/statement"
run verify usage "$out/statement.proof" --trust "$fingerprint"
expect 'total +(0\.[0-9]*[1-9][0-9]*|[1-9][0-9.]*) '
billed=${BASH_REMATCH[1]}
result granted "A customer verifies its statement of $billed simulated GPU hours offline. The time that the clock skipped shows as unmetered." \
  "客户离线验证其 $billed 模拟 GPU 小时的对账单；时钟跳过的时间显示为未计量。" "客戶離線驗證其 $billed 模擬 GPU 小時的對帳單；時鐘跳過的時間顯示為未計量。"

step "Refuse an oversized job" "拒绝超出规模的作业" "拒絕超出規模的作業"
run gate run --gpu gpu0 --job-size "$cluster" -- true
refused gov_cluster gate run --gpu gpu0 --job-size 64 -- true
result refused "A job for $cluster GPUs runs. A job for 64 is refused, because the licence allows $cluster." \
  "$cluster 块 GPU 的作业可以运行；64 块的作业被拒绝，因为许可只允许 $cluster 块。" "$cluster 塊 GPU 的作業可以執行；64 塊的作業被拒絕，因為許可只允許 $cluster 塊。"

step "Suspend a GPU with notice, appeal and resume" "经公示暂停 GPU，申诉并恢复" "經公示暫停 GPU，申訴並恢復"
order suspend maker regulator --gpu gpu1 --for 7d --reason "export review"
run gate run --gpu gpu1 -- true
result restriction "The maker and the regulator suspend gpu1. It keeps working during 3 days of notice." \
  "制造商与监管方暂停 gpu1；3 天公示期内它照常工作。" "製造商與監管方暫停 gpu1；3 天公示期內它照常工作。"
advance_clock 73h
expect_gpus 1 '^gpu1 .* suspended '
expect_gpus 7 '  licensed '
record_command status
refused gov_suspended gate run --gpu gpu1 -- true
result restriction "Then it refuses jobs, while the other 7 GPUs stay licensed." \
  "随后它拒绝作业，其余 7 块 GPU 仍有许可。" "隨後它拒絕作業，其餘 7 塊 GPU 仍有許可。"
quietly order show "$work/suspend.order" --json
expect '"hash": "([0-9a-f]{64})"'
run order appeal "${BASH_REMATCH[1]}" --key "$keys/owner.key" --text "the export licence is valid"
order resume owner regulator --gpu gpu1 --reason "the review found nothing"
advance_clock 0s
expect_gpus 8 '  licensed '
run gate run --gpu gpu1 -- true
result granted "The owner appeals, the regulator agrees to lift the suspension, and gpu1 works again." \
  "所有者提出申诉，监管方同意恢复，gpu1 重新工作。" "所有者提出申訴，監管方同意恢復，gpu1 重新工作。"

step "Let a licence lapse" "让许可失效" "讓許可失效"
rm "$DAYMARK_HOME/terms.json" # without terms, no licence is issued
quietly down
quietly up --detach
advance_clock 11d
expect_gpus 8 '  lapsed '
record_command status
refused gov_lapsed gate run --gpu gpu0 -- true
result restriction "No licence is renewed. 11 days later all 8 licences have lapsed, and jobs are refused." \
  "许可不再续期。11 天后 8 份许可全部失效，作业被拒绝。" "許可不再續期。11 天後 8 份許可全部失效，作業被拒絕。"

step "Verify the proof bundle offline" "离线验证证据包" "離線驗證證據包"
bundle=$out/gpu1.bundle
run evidence bundle --gpu gpu1 --out "$bundle"
expect 'obeyed these 4 orders'
quietly down
run verify "$bundle" --trust "$fingerprint"
expect 'verified: .* obeyed these ([0-9]+) orders and no others'
orders=${BASH_REMATCH[1]}
result granted "With all servers stopped, the bundle verifies: gpu1 signed that it applied $orders public orders and no others." \
  "所有服务器停止后，证据包通过验证：gpu1 签名确认只执行了 $orders 条公开指令。" "所有伺服器停止後，證據包通過驗證：gpu1 簽名確認只執行了 $orders 條公開指令。"

write_report "daymark verify out/demo/gpu1.bundle --trust $fingerprint"
program=$(shown "$(command -v daymark)")
cat <<TEXT
   $program verify $(shown "$bundle") --trust $fingerprint

This was a trial: one person held every key, and root on a host can bypass Daymark.
TEXT
[ "$keep" = 0 ] || echo "The fleet's keys and logs are kept in $work."
cat <<TEXT
Report: $(shown "$out/report.html")
Usage statement: $(shown "$out/statement.html")
Next, monitor this machine's GPUs (or eight simulated ones):
   $program up --detach
TEXT
