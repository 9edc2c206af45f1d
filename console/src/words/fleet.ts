// The text of the fleet's list, map, gates and problems.
export const fleet = {
  timeZone: ['Time zone', '时区', '時區'],
  localTime: ['Local time', '本地时间', '本地時間'],

  hostAndGpu: ['Host and GPU', '主机与加速卡', '主機與加速卡'],
  hostName: ['Host', '主机', '主機'],
  gpuName: ['GPU name', '加速卡名称', '加速卡名稱'],
  hostUnknown: ['Unknown host', '主机未知', '主機未知'],
  siteByBeacon: ['Site', '站点', '站點'],
  siteUnknown: ['Unknown location', '位置未知', '位置未知'],
  gpuTotal: ['{0:GPU|GPUs}', '加速卡总数', '加速卡總數'],
  hostTotal: ['{0:Host|Hosts}', '主机', '主機'],
  groupBy: ['Group by', '分组', '分組'],
  ungrouped: ['None', '不分组', '不分組'],

  selectRow: ['Select {0}', '选择 {0}', '選取 {0}'],
  selectMatching: ['Select all matching rows', '选择全部筛选结果', '選取全部篩選結果'],
  'selection.count': ['{0} selected', '已选 {0} 项', '已選取 {0} 項'],
  'selection.hidden': [
    '{0} selected, {1} hidden by the filter',
    '已选 {0} 项，其中 {1} 项不在筛选结果中',
    '已選取 {0} 項，其中 {1} 項不在篩選結果中',
  ],
  'selection.clear': ['Clear selection', '取消选择', '取消選取'],
  'selection.suspend': ['Suspend…', '暂停…', '暫停…'],
  'selection.resume': ['Resume…', '恢复…', '恢復…'],
  'selection.release': ['Release…', '解除治理…', '解除治理…'],
  'selection.tooLarge': [
    'An order names at most {0} GPUs or applies to the whole fleet. To draft one, select fewer GPUs or all of them.',
    '一条指令最多指定 {0} 张加速卡，或适用于整个机群。如需起草指令，请减少所选数量或全选。',
    '一道指令最多指定 {0} 張加速卡，或適用於整個機群。如需起草指令，請減少選取數量或全選。',
  ],
  'selection.wholeFleet': [
    'The order will apply to the whole fleet. To release GPUs, or to resume ones that were suspended by name, select at most {0}.',
    '该指令将适用于整个机群。如需解除治理，或恢复被单独暂停的加速卡，每次最多选择 {0} 张。',
    '該指令將適用於整個機群。如需解除治理，或恢復被個別暫停的加速卡，每次最多選取 {0} 張。',
  ],

  listEmpty: ['Nothing here yet', '暂无记录', '尚無記錄'],
  listUnmatched: ['Nothing matches', '没有匹配的结果', '沒有符合的結果'],
  listUnmatchedHint: [
    'Try another search, or clear the filters.',
    '请更换关键词，或清除筛选条件。',
    '請更換關鍵字，或清除篩選條件。',
  ],
  clearFilters: ['Clear filters', '清除筛选', '清除篩選'],
  fleetEmpty: [
    'The authority lists no GPUs yet',
    '管理机构尚未列出任何加速卡',
    '管理機構尚未列出任何加速卡',
  ],
  fleetEmptyHint: [
    "To add a host, run the first command on the authority's machine and the second on the host.",
    '如需添加主机，请在管理机构的机器上运行第一条命令，再在该主机上运行第二条。',
    '如需新增主機，請在管理機構的機器上執行第一個命令，再於該主機上執行第二個。',
  ],

  withinPlace: ['within {0} km of {1}', '距{1}不超过 {0} 公里', '距{1}不超過 {0} 公里'],
  mapCredit: [
    'Map data: Natural Earth, GeoNames',
    '地图数据：Natural Earth、GeoNames',
    '地圖資料：Natural Earth、GeoNames',
  ],
  noPermission: ['No permission to view', '无权查看', '無權檢視'],
  locationsWithheld: [
    "Your key or credential may not read the GPUs' locations. The operator can grant you an auditor's credential.",
    '您的密钥或凭证无权读取加速卡的位置。运营方可以授予您审计方凭证。',
    '您的金鑰或憑證無權讀取加速卡的位置。營運方可以授予您稽核方憑證。',
  ],
  bundleWithheld: [
    "A GPU's evidence bundle includes its location, which your key or credential may not read.",
    '加速卡的证据包含有其位置，而您的密钥或凭证无权读取位置。',
    '加速卡的證據包含有其位置，而您的金鑰或憑證無權讀取位置。',
  ],
  noBeaconReceipt: [
    'No beacon receipt has been verified yet.',
    '尚无经核实的信标回执。',
    '尚無經核實的信標回執。',
  ],

  'prospect.clear': ['Allowed to run', '允许运行', '允許執行'],
  'prospect.suspended': ['Suspended', '暂停', '暫停'],
  'prospect.unlicensed': ['Licence expired or denied', '许可到期或被拒', '許可到期或遭拒'],
  assumesRenewal: [
    'The chart assumes no new orders, and that licences are renewed unless they are already overdue.',
    '假设没有新指令，且尚未逾期的许可均按时续期。',
    '假設沒有新指令，且尚未逾期的許可均按時續期。',
  ],
  assumesManualRenewal: [
    'The chart assumes no new orders, and that you renew licences on time. This authority does not renew them automatically.',
    '假设没有新指令，且许可按时手动续期。此管理机构不会自动续期。',
    '假設沒有新指令，且許可按時手動續期。此管理機構不會自動續期。',
  ],

  'gate.title': ['Kernel gate', '内核准入控制', '核心准入控制'],
  'gate.none': ['host reports no gate', '主机自报：无准入控制', '主機自報：無准入控制'],
  'gate.open': [
    'host reports an open gate',
    '主机自报：准入控制已放开',
    '主機自報：准入控制已放開',
  ],
  'gate.stale': [
    "host reports that the gate's service is down",
    '主机自报：准入控制服务未运行',
    '主機自報：准入控制服務未執行',
  ],
  'gate.unknown': ['gate unknown', '准入控制状态未知', '准入控制狀態未知'],
  'gate.closed': [
    'host reports a closed gate',
    '主机自报：准入控制正在拦截',
    '主機自報：准入控制正在攔截',
  ],
  'gates.none': [
    'For {0} {0:GPU|GPUs}, the host reports no kernel gate, so nothing blocks a job that is started directly.',
    '{0} 张加速卡的主机自报没有内核准入控制，因此直接启动的作业不会被拦截。',
    '{0} 張加速卡的主機自報沒有核心准入控制，因此直接啟動的作業不會被攔截。',
  ],
  'gates.open': [
    'For {0} {0:GPU|GPUs}, the host reports an open kernel gate, which blocks nothing at present.',
    '{0} 张加速卡的主机自报内核准入控制已放开，目前不拦截任何作业。',
    '{0} 張加速卡的主機自報核心准入控制已放開，目前不攔截任何作業。',
  ],
  'gates.stale': [
    "For {0} {0:GPU|GPUs}, the host reports that the kernel gate's service is not running, so jobs may keep running.",
    '{0} 张加速卡的主机自报内核准入控制的服务未在运行，作业可能继续运行。',
    '{0} 張加速卡的主機自報核心准入控制的服務未在執行，作業可能繼續執行。',
  ],
  'gates.unknown': [
    'For {0} {0:GPU|GPUs}, it is unknown whether a gate blocks jobs. The host is out of contact or has not reported its gate.',
    '{0} 张加速卡是否有准入控制拦截作业尚不清楚：主机已失联，或未报告其准入控制。',
    '{0} 張加速卡是否有准入控制攔截作業尚不清楚：主機已失聯，或未回報其准入控制。',
  ],
  'gates.closed': [
    'For {0} {0:GPU|GPUs}, the host reports a closed kernel gate, which blocks jobs without a permit.',
    '{0} 张加速卡的主机自报内核准入控制正在拦截未获准的作业。',
    '{0} 張加速卡的主機自報核心准入控制正在攔截未獲准的作業。',
  ],
  hostReports: ['What the hosts report', '主机自报的情况', '主機自報的情況'],
  'useSince.some': [
    'Use during the suspension: hosts report {0} busy GPU {0:hour|hours} since {1}.',
    '暂停期间的使用：主机自报，自 {1} 起有 {0} 卡时处于忙碌状态。',
    '暫停期間的使用：主機自報，自 {1} 起有 {0} 卡時處於忙碌狀態。',
  ],
  'useSince.none': [
    'Use during the suspension: hosts report none since {0}.',
    '暂停期间的使用：主机自报，自 {0} 起没有使用。',
    '暫停期間的使用：主機自報，自 {0} 起沒有使用。',
  ],
  'useSince.coverage': [
    'Their reports cover {0}% of that time.',
    '主机的报告覆盖了这段时间的 {0}%。',
    '主機的報告涵蓋了這段時間的 {0}%。',
  ],
  'useSince.others': [
    'This includes {0} {0:GPU|GPUs} that the order does not suspend.',
    '其中包含 {0} 张未被此指令暂停的加速卡。',
    '其中包含 {0} 張未被此指令暫停的加速卡。',
  ],
  'useSince.unreported': [
    'Use during the suspension is unknown. No host has reported utilisation for the time after {0}.',
    '暂停期间是否有使用尚不清楚：没有主机报告 {0} 之后的利用率。',
    '暫停期間是否有使用尚不清楚：沒有主機回報 {0} 之後的使用率。',
  ],
  'useSince.notCollected': [
    'Use during the suspension is unknown, because the owner has not turned on the collection of usage.',
    '暂停期间是否有使用尚不清楚：所有者未开启用量收集。',
    '暫停期間是否有使用尚不清楚：所有者未開啟用量收集。',
  ],
  'useSince.denied': [
    "Your key or credential has no permission to see use during the suspension. The operator can grant you an auditor's credential.",
    '您的密钥或凭证无权查看暂停期间的使用情况。运营方可以授予您审计方凭证。',
    '您的金鑰或憑證無權檢視暫停期間的使用情況。營運方可以授予您稽核方憑證。',
  ],
  'useSince.failed': [
    'Use during the suspension is unknown. {0}',
    '暂停期间是否有使用尚不清楚。{0}',
    '暫停期間是否有使用尚不清楚。{0}',
  ],

  fleetProblems: ['Problems', '待处理的问题', '待處理的問題'],
  'fleet.problems': [
    '{0} {0:problem needs|problems need} attention.',
    '有 {0} 个问题需要处理。',
    '有 {0} 個問題需要處理。',
  ],
  'problem.overdue': [
    'The {0:licence|licences} of {0} {0:GPU has|GPUs have} not been renewed in time.',
    '{0} 张加速卡的许可未按时续期。',
    '{0} 張加速卡的許可未按時續期。',
  ],
  'fix.overdue': [
    "Run `daymark status` on the GPU's host. Check that the authority runs with `daymark up --enforce`, and that `daymark service signer` runs where the authority's key is.",
    '请在加速卡所在主机上运行 `daymark status`，并确认管理机构以 `daymark up --enforce` 启动，且存放其密钥的机器正在运行 `daymark service signer`。',
    '請在加速卡所在主機上執行 `daymark status`，並確認管理機構以 `daymark up --enforce` 啟動，且存放其金鑰的機器正在執行 `daymark service signer`。',
  ],
  'problem.denied': [
    'The next licence was denied for {0} {0:GPU|GPUs}.',
    '{0} 张加速卡的许可续期被拒。',
    '{0} 張加速卡的許可續期遭拒。',
  ],
  'fix.denied': [
    'The operator can end a denial with `daymark gpu restore HOST/GPU`.',
    '运营方可用 `daymark gpu restore HOST/GPU` 恢复续期。',
    '營運方可用 `daymark gpu restore HOST/GPU` 恢復續期。',
  ],
  'fix.unrenewed': [
    "The GPU's page shows the reason, and `daymark gpu why HOST/GPU` shows what follows.",
    '原因见该加速卡的页面，后续变化可用 `daymark gpu why HOST/GPU` 查看。',
    '原因見該加速卡的頁面，後續變化可用 `daymark gpu why HOST/GPU` 檢視。',
  ],
  'problem.denialStop': [
    'After the notice period, a denial forbids {0} {0:GPU|GPUs} to run, even with a valid licence.',
    '{0} 张加速卡被拒发许可，通知期满后即使许可仍有效也不得运行。',
    '{0} 張加速卡遭拒發許可，通知期滿後即使許可仍有效也不得執行。',
  ],
  'fix.denialStop': [
    'The operator cannot end a denial. To end it early, the parties that may resume GPUs must sign a restoration. Propose it with `daymark gpu restore`.',
    '运营方无法撤销拒发决定。如需提前结束，须由有权恢复加速卡的各方签署撤销拒发的指令。请用 `daymark gpu restore` 提出。',
    '營運方無法撤銷拒發決定。如需提前結束，須由有權恢復加速卡的各方簽署撤銷拒發的指令。請用 `daymark gpu restore` 提出。',
  ],
} as const;
