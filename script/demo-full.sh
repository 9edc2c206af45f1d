# shellcheck shell=bash disable=SC2154 # script/demo sets work and out
# The long demo: four acts on a simulated clock, with every part as a process of its own. Sourced by script/demo --full.
firmware_chip=4 # runs as the firmware of an emulated machine; the other governors are host processes
image=$PWD/build/firmware/rv64/governor.bin
if ! { script/bootstrap firmware && with_progress "Building the firmware" build/firmware.log script/firmware rv64; }; then
  echo "demo: the firmware could not be built, so chip $firmware_chip is a host process like the others" >&2
  firmware_chip=0
fi
# shellcheck source=script/demo-parts.sh
. script/demo-parts.sh
# shellcheck source=script/demo-up.sh
. script/demo-up.sh
trap stop_all EXIT

set_clock 2026-03-01T00:00:00Z
title "The law: five parties, a quorum per kind of order"
make_keys
make_charter
told charter check "$work/fleet.charter"
told charter show "$work/fleet.charter" --lang en | tee "$out/charter.txt" | sed -n 1,12p
fingerprint=$(told charter show "$work/fleet.charter" | sed -n '1s/^[^ ]* //p')
start_log_side
start_chips 8

act "Act 1: a fleet governed in daylight" "第一幕：在阳光下治理的机群" "第一幕：在陽光下治理的機群"
enrol_all
say granted "All eight chips are enrolled: the maker vouches, the owner consents, the chips answer their nonces." \
  "八块芯片全部登记：制造商担保，所有者同意，芯片应答随机数。" "八塊晶片全部登記：製造商擔保，所有者同意，晶片應答隨機數。"
evidence=data/evidence/nvidia/h100-550.90.07
verdict_of granted "Chip 1 shows a recorded report of a real H100; it is genuine as of August 2025, and binds nothing to this simulated chip." \
  "芯片 1 出示真实 H100 的录制报告；截至 2025 年 8 月属实，但不与此模拟芯片绑定。" "晶片 1 出示真實 H100 的錄製報告；截至 2025 年 8 月屬實，但不與此模擬晶片綁定。" \
  evidence verify "$evidence/report.hex" --chain "$evidence/chain.pem" --as-of 2025-08-21T12:00:00Z
verdict_of granted "The measured delays prove a node of Singapore to be within 500 km." "测得的时延证明新加坡节点位于 500 公里以内。" "測得的時延證明新加坡節點位於 500 公里以內。" \
  locate --nodes data/rtt/cloud/nodes.csv --rtt data/rtt/cloud/rtt.csv --target aws:ap-southeast-1 --near 1.35,103.82 --within 500 --svg "$out/map.svg"
verdict_of note "The recorded telemetry of a real training run becomes chip time, joules and operations with bounds." "真实训练的遥测数据换算为芯片时间、焦耳和带上下界的运算量。" "真實訓練的遙測資料換算為晶片時間、焦耳和帶上下界的運算量。" \
  usage account data/telemetry/h100_nanogpt_baseline.csv
command_of note "Two supernodes, recomputed from their parts." "由部件重新计算两台超节点。" "由零件重新計算兩台超節點。" catalog check cm384 nvl72
[ $firmware_chip = 0 ] || kill_machine $firmware_chip

advance 1
issue_batch
mark "first licences" "首批许可" "首批許可"
say granted "The first batch of licences is public; every chip took its leaf." "首批许可已公开；每块芯片都取得了自己的叶。" "首批許可已公開；每塊晶片都取得了自己的葉。"
say note "Its terms bind after their notice of 24 hours; until then the chips only observe." "其条款在 24 小时通知期后生效；在此之前芯片仅作观测。" "其條款在 24 小時通知期後生效；在此之前晶片僅作觀測。"
days 1
advance 1
advance_until_licensed
refused_gate "An unapproved program is refused." "未批准的程序被拒绝。" "未核准的程式被拒絕。" 2 --programs "$work/programs.cbor" -- sleep 1
refused_gate "A cluster of 64 chips is refused: the licence allows 8." "64 块芯片的集群被拒绝：许可只允许 8 块。" "64 塊晶片的叢集被拒絕：許可只允許 8 塊。" 2 --programs "$work/programs.cbor" --world 64 -- workload "$work/none"
start_workloads
days 1
move_chip 8
say restriction "Chip 8 is carried to Tokyo: its fence is not shown any more." "芯片 8 被运往东京：其围栏不再得到证明。" "晶片 8 被運往東京：其圍欄不再得到證明。"
mark "chip 8 leaves its fence" "芯片 8 离开围栏" "晶片 8 離開圍欄"
days 1
feed_meter 1 data/telemetry/h100_nanogpt_baseline.csv
issuing=0
advance 1
issuing=1
wait_state 1 grace
chip_says restriction "Chip 1's licences add 25 000 tera-operations a day; its meter is fed with the recording until all is used up: grace runs until a licence covers the overdraft." \
  "芯片 1 的许可每天增加 25 000 万亿次运算的额度；其计量由录制数据驱动，直至额度用尽：宽限期运行至新许可补足透支为止。" "晶片 1 的許可每天增加 25 000 兆次運算的額度；其計量由錄製資料驅動，直至額度用盡：寬限期運行至新許可補足透支為止。" 1
mark "chip 1 has used up its allowance" "芯片 1 额度用尽" "晶片 1 額度用盡"
raise_first_allowance
advance 1
wait_state 1 licensed

suspend 2 "export review of chip 2" 12h owner regulator-a
mark "suspension of chip 2 announced" "宣布暂停芯片 2" "宣布暫停晶片 2"
chip_says restriction "Announced, not binding: the notice of 24 hours runs." "已公告，尚未生效：24 小时通知期进行中。" "已公告，尚未生效：24 小時通知期進行中。" 2
days 1
advance 1
chip_says restriction "The notice is over and the suspension binds." "通知期满，暂停生效。" "通知期滿，暫停生效。" 2
mark "it binds" "生效" "生效"
advance 3
chip_says granted "The suspension ended by itself." "暂停自动结束。" "暫停自動結束。" 2
mark "it ends by itself" "自动结束" "自動結束"
wait_agents "$(now)" "$work/state8.json"
refused_gate "Chip 8 has used up its 48 hours of grace, and gets no leave to work outside its fence." "芯片 8 已用尽 48 小时宽限期，在围栏之外不获准许。" \
  "晶片 8 已用盡 48 小時寬限期，在圍欄之外不獲准許。" 8 --programs "$work/programs.cbor" -- workload "$work/none"

suspend 6 "an anonymous tip" 60h maker regulator-a
appeal 6 "the tip names no evidence"
suspend 3 "second review" 48h owner regulator-a
days 1
advance 1
wait_state 6 suspended
kill_witnesses
resume 3 "the review found nothing" owner regulator-a
wait_state 3 licensed
chip_says granted "Resume works with the log down: its quorum is enough." "即使日志停用，恢复命令仍有效：法定人数即可。" "即使日誌停用，恢復命令仍有效：法定人數即可。" 3
mark "resume with the log down" "日志停用时恢复" "日誌停用時恢復"
start_witnesses
transfer_chip 7
chip_says note "Chip 7 passed to another owner: both signed." "芯片 7 转移给另一所有者：双方均已签署。" "晶片 7 轉移給另一所有者：雙方均已簽署。" 7

as auditor command_of note "Chip 7's custody: every order with its proof." "芯片 7 的保管记录：每条命令及其证明。" "晶片 7 的保管記錄：每條命令及其證明。" \
  chip show "${id_of[7]}" --authority "$authority" --charter "$work/fleet.charter"
advance 1
wait_state 6 licensed
life_of_order 6
chip_says granted "Nobody confirmed it: the suspension of chip 6 is over a day before its stated end." \
  "无人确认：对芯片 6 的暂停比原定结束时间提前一天以上结束。" "無人確認：對晶片 6 的暫停比原定結束時間提前一天以上結束。" 6
mark "appealed, not confirmed" "申诉后未确认" "申訴後未確認"

act "Act 2: a careless regulator" "第二幕：粗心的监管方" "第二幕：粗心的監管方"
careless_regulator

act "Act 3: all keys of one regulator and of the authority" "第三幕：持有一个监管方和管理机构的全部密钥" "第三幕：持有一個監管方和管理機構的全部金鑰"
attack_quorum
attack_unlogged
attack_mirror
attack_split_view
attack_zero_allowance
attack_omission
attack_lying_beacon

act "Act 4: the lapse, computed and seen" "第四幕：失效，计算与实测" "第四幕：失效，計算與實測"
say restriction "Issuing stops. With V 24 h, R 6 h and G 48 h the fleet must stop between 66 and 72 hours later." \
  "停止签发。按 V 24 小时、R 6 小时、G 48 小时，机群须在 66 至 72 小时之间停止。" "停止簽發。按 V 24 小時、R 6 小時、G 48 小時，機群須在 66 至 72 小時之間停止。"
mark "issuing stops" "停止签发" "停止簽發"
let_lapse 5
mark "chip 5 lapses" "芯片 5 失效" "晶片 5 失效"
emergency 5
issue_batch
wait_state 5 licensed
say granted "A new licence, and work goes on." "新许可到位，工作继续。" "新許可到位，工作繼續。"
advance 1

make_bundle 2
write_report
closing
govern_this_machine
