// The authority's forecast of what an order changes.
export const consequences = {
  'consequences.title': [
    'What changes if the order is submitted now',
    '若现在提交此指令，将发生的变化',
    '若現在提交此指令，將發生的變化',
  ],
  'consequences.unverified': [
    'The authority computed this forecast from its records. This page has not verified it.',
    '此预测由管理机构根据其记录算出，本页未核实。',
    '此預測由管理機構根據其記錄算出，本頁未核實。',
  ],
  'consequences.none': [
    "The order changes no GPU's state, job limits or allowance.",
    '此指令不改变任何加速卡的状态、作业限制或算力额度。',
    '此指令不改變任何加速卡的狀態、作業限制或算力額度。',
  ],
  'consequences.omitted': [
    '{0} later {0:change is|changes are} not listed.',
    '另有 {0} 项较晚的变化未列出。',
    '另有 {0} 項較晚的變化未列出。',
  ],
  'consequences.incomplete': [
    'This may be incomplete, because earlier licence batches were pruned or have not been read yet. The authority reads more of them each time you ask.',
    '较早的许可批次已被清理或尚未读取，以上内容可能不完整。每次重新查询，管理机构都会读取更多批次。',
    '較早的許可批次已被清理或尚未讀取，以上內容可能不完整。每次重新查詢，管理機構都會讀取更多批次。',
  ],
  'consequences.ineffective': [
    'The authority will refuse this order, because it could never take effect: {0}.',
    '此指令永远不会生效，管理机构将拒绝它：{0}。',
    '此指令永遠不會生效，管理機構將拒絕它：{0}。',
  ],
  'consequences.submitted': [
    'The authority already has this order, so submitting it again changes nothing.',
    '管理机构已收到此指令，再次提交不会带来任何变化。',
    '管理機構已收到此指令，再次提交不會帶來任何變化。',
  ],
  'consequences.otherKind': [
    'No forecast is available for this type of order.',
    '此类指令没有影响预测。',
    '此類指令沒有影響預測。',
  ],
  'consequences.unknown': [
    'No forecast is available, so the effect on each GPU is unknown. {0}',
    '无法获取预测，因此不知道此指令对各加速卡的影响。{0}',
    '無法取得預測，因此不知道此指令對各加速卡的影響。{0}',
  ],
  'consequences.unreachable': [
    'The authority did not answer.',
    '管理机构没有响应。',
    '管理機構沒有回應。',
  ],
  'consequences.forbidden': [
    "Only the charter's parties and the operator can ask for one.",
    '只有章程的签署方和运营方可以查询预测。',
    '只有章程的簽署方和營運方可以查詢預測。',
  ],
  'consequences.unsupported': [
    'The authority runs an earlier version of Daymark, which does not compute forecasts.',
    '管理机构运行的 Daymark 版本较旧，不提供预测。',
    '管理機構執行的 Daymark 版本較舊，不提供預測。',
  ],
  'consequences.malformed': [
    "The authority's answer is malformed.",
    '管理机构的响应格式有误。',
    '管理機構的回應格式有誤。',
  ],
  'consequences.retry': ['Ask again', '重新查询', '重新查詢'],
} as const;
