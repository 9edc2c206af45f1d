# shellcheck shell=bash disable=SC2154 # script/demo sets work and out
# The long demo: four acts on a simulated clock, with every part as a process of its own. Sourced by script/demo --full.
firmware_chip=4 # runs as the firmware of an emulated machine; the other governors are host processes
image=$PWD/build/firmware/rv64/governor.bin
if ! { script/bootstrap firmware && with_progress "Building the firmware" build/firmware.log script/firmware rv64; }; then
  echo "demo: the firmware could not be built, so the governor of GPU $firmware_chip runs as a host process like the others" >&2
  firmware_chip=0
fi
# shellcheck source=script/demo-parts.sh
. script/demo-parts.sh
# shellcheck source=script/demo-up.sh
. script/demo-up.sh
trap stop_all EXIT

set_clock 2026-03-01T00:00:00Z
title "The charter: five parties, and a quorum for each kind of order"
make_keys
make_charter
told charter check "$work/fleet.charter"
told charter show "$work/fleet.charter" --lang en | tee "$out/charter.txt" | sed -n 1,12p
fingerprint=$(told charter show "$work/fleet.charter" | sed -n '1s/^[^ ]* //p')
start_log_side
start_chips 8

act "Act 1: normal operation" "第一幕：正常运行" "第一幕：正常運作"
enrol_all
say granted "All eight GPUs are enrolled. The maker vouches for each one, the owner consents, and each GPU signs a nonce." \
  "八张加速卡全部登记：制造商担保，所有者同意，加速卡应答随机数。" "八張加速卡全部登記：製造商擔保，所有者同意，加速卡應答隨機數。"
evidence=data/evidence/nvidia/h100-550.90.07
verdict_of granted "GPU 1 presents an attestation report recorded from a real H100. It verifies as of August 2025, but nothing ties it to this simulated GPU." \
  "加速卡 1 出示真实 H100 的录制报告；截至 2025 年 8 月属实，但不与此模拟加速卡绑定。" "加速卡 1 出示真實 H100 的錄製報告；截至 2025 年 8 月屬實，但不與此模擬加速卡綁定。" \
  verify evidence "$evidence/report.hex" --chain "$evidence/chain.pem" --as-of 2025-08-21T12:00:00Z
verdict_of granted "Measured round-trip times prove that a cloud server is within 500 km of Singapore." "实测往返时延证明一台云服务器距新加坡不超过 500 公里。" "實測往返時延證明一台雲端伺服器距新加坡不超過 500 公里。" \
  locate --nodes data/rtt/cloud/nodes.csv --rtt data/rtt/cloud/rtt.csv --target aws:ap-southeast-1 --near 1.35,103.82 --within 500 --svg "$out/map.svg"
verdict_of note "Telemetry from a real training run gives GPU time, energy, and lower and upper bounds on the number of operations." "真实训练的遥测数据换算为加速卡时间、焦耳和带上下界的运算量。" "真實訓練的遙測資料換算為加速卡時間、焦耳和帶上下界的運算量。" \
  usage telemetry data/telemetry/h100_nanogpt_baseline.csv --gpu-model h100-sxm
command_of note "The specifications of two supernodes are recomputed from their components." "由部件重新计算两台超节点。" "由零件重新計算兩台超節點。" gpu catalog check cm384 nvl72
[ $firmware_chip = 0 ] || kill_machine $firmware_chip

advance 1
issue_batch
mark "first licences" "首批许可" "首批許可"
say granted "The first batch of licences is published, and every GPU has fetched its own licence." "首批许可已公开；每张加速卡都取得了自己的许可。" "首批許可已公開；每張加速卡都取得了自己的許可。"
say note "The licences take effect after a notice period of 24 hours. Until then, the GPUs are in observe-only mode." "其条款在 24 小时公示期后生效；在此之前加速卡仅作观察。" "其條款在 24 小時公示期後生效；在此之前加速卡僅作觀察。"
days 1
advance 1
advance_until_licensed
refused_gate "An unapproved program is refused." "未批准的程序被拒绝。" "未核准的程式被拒絕。" 2 --programs "$work/programs.cbor" -- sleep 1
refused_gate "A job for 64 GPUs is refused, because the licence allows 8." "64 张加速卡的集群被拒绝：许可只允许 8 块。" "64 張加速卡的叢集被拒絕：許可只允許 8 塊。" 2 --programs "$work/programs.cbor" --world 64 -- workload "$work/none"
start_workloads
days 1
move_chip 8
say restriction "GPU 8 is moved to Tokyo, so it can no longer prove that it is inside its geofence." "加速卡 8 被运往东京：它无法再证明自己位于地理围栏内。" "加速卡 8 被運往東京：它無法再證明自己位於地理圍欄內。"
mark "GPU 8 leaves its geofence" "加速卡 8 离开围栏" "加速卡 8 離開圍欄"
days 1
feed_meter 1 data/telemetry/h100_nanogpt_baseline.csv
issuing=0
advance 1
issuing=1
wait_state 1 grace
chip_says restriction "GPU 1 is allowed 25 000 tera-operations a day, and the replayed training run uses them all. It is now in its grace period until a new licence covers the excess." \
  "加速卡 1 的许可每天增加 25 000 万亿次运算的额度；其计量由录制数据驱动，直至额度用尽：宽限期运行至新许可补足透支为止。" "加速卡 1 的許可每天增加 25 000 兆次運算的額度；其計量由錄製資料驅動，直至額度用盡：寬限期運行至新許可補足透支為止。" 1
mark "GPU 1 has used up its allowance" "加速卡 1 额度用尽" "加速卡 1 額度用盡"
raise_first_allowance
advance 1
wait_state 1 licensed

suspend 2 "export review of GPU 2" 12h owner regulator-a
mark "suspension of GPU 2 announced" "宣布暂停加速卡 2" "宣布暫停加速卡 2"
chip_says restriction "The suspension is announced, but it does not take effect during the notice period of 24 hours." "已公告，尚未生效：24 小时公示期进行中。" "已公告，尚未生效：24 小時公示期進行中。" 2
days 1
advance 1
chip_says restriction "The notice period has ended, and the suspension takes effect." "公示期满，暂停生效。" "公示期滿，暫停生效。" 2
mark "suspension takes effect" "生效" "生效"
advance 3
chip_says granted "The suspension has expired." "暂停自动结束。" "暫停自動結束。" 2
mark "suspension expires" "自动结束" "自動結束"
wait_agents "$(now)" "$work/state8.json"
refused_gate "GPU 8 is still outside its geofence after its grace period of 48 hours, so its jobs are refused." "加速卡 8 已用尽 48 小时宽限期，且仍在地理围栏之外，因此作业被拒绝。" \
  "加速卡 8 已用盡 48 小時寬限期，且仍在地理圍欄之外，因此作業被拒絕。" 8 --programs "$work/programs.cbor" -- workload "$work/none"

suspend 6 "an anonymous tip" 60h maker regulator-a
appeal 6 "the tip names no evidence"
suspend 3 "second review" 48h owner regulator-a
days 1
advance 1
wait_state 6 suspended
kill_witnesses
resume 3 "the review found nothing" owner regulator-a
wait_state 3 licensed
chip_says granted "A resume order works even while the log is down, because it only needs a quorum of signatures." "即使日志停用，恢复指令仍有效：达到签名门限即可。" "即使日誌停用，恢復指令仍有效：達到簽章門檻即可。" 3
mark "resume with the log down" "日志停用时恢复" "日誌停用時恢復"
start_witnesses
transfer_chip 7
chip_says note "GPU 7 is transferred to another owner. Both owners signed the transfer." "加速卡 7 转移给另一所有者：双方均已签署。" "加速卡 7 轉移給另一所有者：雙方均已簽署。" 7

as auditor command_of note "The custody record of GPU 7 lists every order with its proof." "加速卡 7 的保管记录：每条指令及其证明。" "加速卡 7 的保管記錄：每條指令及其證明。" \
  gpu show "${id_of[7]}" --authority "$authority" --charter "$work/fleet.charter"
advance 1
wait_state 6 licensed
life_of_order 6
chip_says granted "Nobody confirmed the suspension of GPU 6 after the appeal, so it ended early." \
  "无人确认：对加速卡 6 的暂停因此提前结束。" "無人確認：對加速卡 6 的暫停因此提前結束。" 6
mark "appealed, not confirmed" "申诉后未确认" "申訴後未確認"

act "Act 2: a careless regulator" "第二幕：粗心的监管方" "第二幕：粗心的監管方"
careless_regulator

act "Act 3: an attacker steals the keys of one regulator and the authority" "第三幕：攻击者窃取了一个监管方和管理机构的密钥" "第三幕：攻擊者竊取了一個監管方和管理機構的金鑰"
attack_quorum
attack_unlogged
attack_mirror
attack_split_view
attack_zero_allowance
attack_omission
attack_lying_beacon

act "Act 4: licences are no longer renewed" "第四幕：许可不再续期" "第四幕：許可不再續期"
say restriction "The authority stops issuing licences. They last 24 hours and are renewed every 6, and the grace period is 48 hours, so the GPUs must stop 66 to 72 hours later." \
  "停止签发。许可有效期为 24 小时，每 6 小时续期一次，宽限期为 48 小时，因此机群须在 66 至 72 小时后停止。" "停止簽發。許可有效期為 24 小時，每 6 小時續期一次，寬限期為 48 小時，因此機群須在 66 至 72 小時後停止。"
mark "issuing stops" "停止签发" "停止簽發"
let_lapse 5
mark "licence of GPU 5 lapses" "加速卡 5 失效" "加速卡 5 失效"
emergency 5
issue_batch
wait_state 5 licensed
say granted "GPU 5 receives a new licence and works again." "新许可到位，工作继续。" "新許可到位，工作繼續。"
advance 1

make_bundle 2
write_report
closing
govern_this_machine
