# Turns what the demo noted into the report's story (docs/spec/reports.md).
def tri(a; b; c): {en: a, "zh-Hans": b, "zh-Hant": c};
# Consecutive samples of one state become one span of a lane.
def spans: reduce .[] as $s ([]; if length > 0 and .[-1].state == $s.state then .[-1].to = $s.at
  else (if length > 0 then .[-1].to = $s.at else . end) + [{state: $s.state, from: $s.at, to: $s.at}] end);
# Differences of the counters over real time are the throughput.
def rates: [range(1; length) as $i | .[$i - 1] as $a | .[$i] as $b
  | [$b.at, ([($b.count - $a.count) * 1000 / ([$b.real - $a.real, 1] | max), 0] | max)]];
# One for each act. The demo stops before it writes this report if an act ends otherwise.
def summaries: [
  tri("Eight GPUs are enrolled, licensed, located and metered. Suspensions take effect only after a notice period. They end when they expire, after an appeal, or with a resume order.";
      "八张加速卡完成登记、许可、定位和计量。暂停仅在公示期满后生效，并按期、经申诉或经恢复指令结束。"; "八張加速卡完成登記、許可、定位和計量。暫停僅在公示期滿後生效，並按期、經申訴或經恢復指令結束。"),
  tri("One regulator makes three mistakes on its own. Each order is refused, and the fleet keeps working.";
      "一个监管方独自犯下三个错误；每条指令均被拒绝，机群照常工作。"; "一個監管方獨自犯下三個錯誤；每條指令均被拒絕，機群照常工作。"),
  tri("Seven attacks with stolen keys or a lying beacon are refused, have no effect, or are exposed by the public log.";
      "七种使用被盗密钥或说谎信标的攻击，或被拒绝，或无效，或在公开日志中暴露。"; "七種使用被盜金鑰或說謊信標的攻擊，或被拒絕，或無效，或在公開日誌中暴露。"),
  tri("A GPU stops when its licence is not renewed, and works again with a new one. A GPU's history can be verified offline.";
      "没有新许可，加速卡即告失效；新许可使其恢复工作。其历史可离线验证。"; "沒有新許可，加速卡即告失效；新許可使其恢復工作。其歷史可離線驗證。")
];
{
  title: tri("Daymark: one fleet governed end to end"; "Daymark：一个机群的全程治理"; "Daymark：一個機群的全程治理"),
  introduction: tri(
    "The demo runs eight simulated GPUs, one authority, three witnesses (two of them also mirrors) and four beacons with recorded network delays. The clock is simulated. Each service is a real process on this machine, and every refusal shown is its real output.";
    "八张模拟加速卡、一个管理机构、三个见证人（其中两个兼作镜像）和四个按实录时延运行的信标。时钟分步推进；每个部分都是本机上的真实进程，每次拒绝都由该部分自行作出。";
    "八張模擬加速卡、一個管理機構、三個見證人（其中兩個兼作鏡像）和四個按實錄時延運行的信標。時鐘分步推進；每個部分都是本機上的真實行程，每次拒絕都由該部分自行作出。"),
  acts: [$acts[] as $a | {title: $a.title, summary: summaries[$a.n - 1], steps: [$steps[] | select(.n == $a.n)]}],
  marks: $marks,
  lanes: [$lanes | group_by(.name)[] | {name: .[0].name, spans: spans}],
  throughput: [$points | group_by(.name)[] | {name: .[0].name, points: rates}],
  throughput_unit: "matrix products per second",
  map_svg: $map,
  limits: [
    tri("The governors are host processes, except that GPU 4 runs the firmware in QEMU if that is available. All are at level L1: root on the host could read their keys, change their state and set their clock.";
        "治理器是主机进程，加速卡 4 在有 QEMU 时是其中的固件（均为 L1）：主机 root 用户可读取其密钥、更改其状态并操纵其时钟。"; "治理器是主機行程，加速卡 4 在有 QEMU 時是其中的韌體（均為 L1）：主機 root 使用者可讀取其金鑰、更改其狀態並操縱其時鐘。"),
    tri("The H100 attestation report is a recording, and nothing ties it to GPU 1."; "H100 报告为录制数据，与加速卡 1 无绑定关系。"; "H100 報告為錄製資料，與加速卡 1 無綁定關係。"),
    tri("The gate only checks programs that are started through it."; "准入控制为协作式：不经准入控制启动的程序不会被阻止。"; "准入控制為協作式：不經准入控制啟動的程式不會被阻止。"),
    tri("Usage comes from replayed telemetry, which is self-reported by the host."; "用量来自重放的遥测数据，属于主机自报。"; "用量來自重放的遙測資料，屬於主機自報。"),
    tri("The demo only tests Daymark's own interfaces. It does not prove that there is no back door elsewhere."; "本演示只测试 Daymark 自身的接口，不能证明别处没有后门。"; "本示範只測試 Daymark 自身的介面，不能證明別處沒有後門。")
  ],
  closing_commands: [
    "daymark verify bundle out/demo/chip-2.bundle --trust \($fingerprint)",
    "printf '\\x55' | dd of=out/demo/chip-2.bundle bs=1 seek=4000 conv=notrunc status=none",
    "daymark verify bundle out/demo/chip-2.bundle --trust \($fingerprint)"
  ]
}
