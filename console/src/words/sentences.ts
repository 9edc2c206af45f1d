// Answers, explanations and refusals.
export const sentences = {
  'means.verified': [
    '– this page checked the whole proof, up to your charter.',
    '——本页核对了完整证明，直至您的章程。',
    '——本頁核對了完整證明，直至您的章程。',
  ],
  'means.signed': [
    "– the signature holds; what it says is the signer's word. Root on a host can forge its chips' words and round trips (L1).",
    '——签名成立，内容是签名者的说法。主机的 root 可伪造其芯片的陈述和往返时延（L1）。',
    '——簽章成立，內容是簽署者的說法。主機的 root 可偽造其晶片的陳述和往返時延（L1）。',
  ],
  'means.server': ['– nothing backs it yet.', '——尚无任何佐证。', '——尚無任何佐證。'],
  servedForm: [
    'The server that you are checking sent this page. A saved copy (daymark console --save FILE) trusts no server. Times are UTC.',
    '本页来自您正在核查的服务器。保存的副本（daymark console --save FILE）不信任任何服务器。时间均为 UTC。',
    '本頁來自您正在查核的伺服器。儲存的副本（daymark console --save FILE）不信任任何伺服器。時間均為 UTC。',
  ],
  savedForm: [
    'This is a saved copy, and trusts no server. Compare its SHA-256 with that of the release. Times are UTC.',
    '这是保存的副本，不信任任何服务器。请将其 SHA-256 与发行版核对。时间均为 UTC。',
    '這是儲存的副本，不信任任何伺服器。請將其 SHA-256 與發行版核對。時間均為 UTC。',
  ],
  trial: [
    'A trial: one person may hold every key, so this proves nothing to others.',
    '试用章程：一人可能持有全部密钥，对他人不构成证明。',
    '試用章程：一人可能持有全部金鑰，對他人不構成證明。',
  ],
  loading: ['Still reading and verifying…', '正在读取并核实…', '正在讀取並核實…'],

  'fleet.fine': [
    'Nothing stops your chips, and no stop is announced.',
    '没有命令在停止您的芯片，也没有已公布的停止。',
    '沒有命令在停止您的晶片，也沒有已公布的停止。',
  ],
  'fleet.faulty': [
    "The server's proof fails for {0} {0:chip|chips}.",
    '服务器为 {0} 块芯片提供的证明不成立。',
    '伺服器為 {0} 塊晶片提供的證明不成立。',
  ],
  'fleet.stopped': [
    '{0} {0:chip is|chips are} stopped.',
    '{0} 块芯片已停止。',
    '{0} 塊晶片已停止。',
  ],
  'fleet.stopping': [
    '{0} {0:chip is|chips are} about to stop.',
    '{0} 块芯片即将停止。',
    '{0} 塊晶片即將停止。',
  ],
  'fleet.announced': [
    'No chip is stopped. A change is announced.',
    '没有芯片被停止。有变更已公布。',
    '沒有晶片被停止。有變更已公布。',
  ],
  'fleet.unknown': [
    'No order stops your chips; {0} {0:is|are} silent or not checked.',
    '没有命令在停止您的芯片；{0} 块沉默或未核实。',
    '沒有命令在停止您的晶片；{0} 塊沉默或未核實。',
  ],
  'fleet.unsure': [
    'Whether anything stops your chips is not verified.',
    '尚未核实是否有命令在停止您的芯片。',
    '尚未核實是否有命令在停止您的晶片。',
  ],
  checkedSoFar: [
    'Checked in this browser: {0} of {1} chips, {2} {2:entry|entries} of the log.',
    '本浏览器已核对：{0}/{1} 块芯片，{2} 个日志条目。',
    '本瀏覽器已核對：{0}/{1} 塊晶片，{2} 個日誌條目。',
  ],
  mapLabel: [
    'A map of the discs that are listed below.',
    '下列圆形范围的地图。',
    '下列圓形範圍的地圖。',
  ],
  noRangings: [
    "Unknown: no beacon's receipt is verified.",
    '未知：没有经核实的信标回执。',
    '未知：沒有經核實的信標回執。',
  ],
  forecastNote: [
    'Chips by day, if no licence is renewed and nothing more is ordered.',
    '若许可不再续期且没有新命令，每天的芯片数量。',
    '若許可不再續期且沒有新命令，每天的晶片數量。',
  ],
  noForecast: [
    'No licence and no suspension is proven for these days. Chips that only observe need no licence.',
    '这些天没有已证明的许可或暂停。仅观察的芯片无需许可。',
    '這些天沒有已證明的許可或暫停。僅觀察的晶片無需許可。',
  ],
  discNote: [
    'Each disc rests on one beacon.',
    '每个圆形范围仅依据一个信标。',
    '每個圓形範圍僅依據一個信標。',
  ],
  noSuchChip: [
    'The server lists no chip with this id.',
    '服务器未列出此标识的芯片。',
    '伺服器未列出此識別碼的晶片。',
  ],

  'log.fine': [
    'One history, all {0} entries, each of them lawful.',
    '历史唯一，{0} 个条目齐全，全部合规。',
    '歷史唯一，{0} 個條目齊全，全部合規。',
  ],
  'log.split': ['The log has split.', '日志已分叉。', '日誌已分叉。'],
  'log.unlawful': [
    '{0} {0:entry breaks|entries break} the charter, and no chip obeys that.',
    '{0} 个条目违反章程，任何芯片都不会执行。',
    '{0} 個條目違反章程，任何晶片都不會執行。',
  ],
  'log.reading': [
    'Verifying entry {0} of {1}…',
    '正在核实第 {0}/{1} 个条目…',
    '正在核實第 {0}/{1} 個條目…',
  ],
  'log.unsure': [
    'The log is not verified up to now.',
    '日志尚未核实至当前。',
    '日誌尚未核實至目前。',
  ],
  'log.scope': [
    "This judges what is public of each entry: signatures, quorum and bounds. An order's own screen adds its content and its time in the log.",
    '此处判断每个条目的公开部分：签名、法定人数和界限。命令的内容和收录时间在其详情页核实。',
    '此處判斷每個條目的公開部分：簽章、法定人數和界限。命令的內容和收錄時間在其詳情頁核實。',
  ],
  compareWhy: [
    'This browser remembers the newest checkpoint, and notices a history that is rewritten. A checkpoint from a mirror or a colleague shows whether you are told an older or another one.',
    '本浏览器会记住最新检查点，从而发现被改写的历史。来自镜像或同事的检查点可表明您看到的历史是否过时或不同。',
    '本瀏覽器會記住最新檢查點，從而發現被改寫的歷史。來自鏡像或同事的檢查點可表明您看到的歷史是否過時或不同。',
  ],
  sameHistory: [
    'That checkpoint is of the same history.',
    '该检查点属于同一历史。',
    '該檢查點屬於同一歷史。',
  ],
  splitFound: [
    "The log signed two histories, of {0} and of {1} entries. Hand both checkpoints to the charter's parties. The page follows it no further.",
    '日志签署了两份历史，分别有 {0} 和 {1} 个条目。请将两个检查点交给章程各方。本页不再跟踪该日志。',
    '日誌簽署了兩份歷史，分別有 {0} 和 {1} 個條目。請將兩個檢查點交給章程各方。本頁不再追蹤該日誌。',
  ],
  logBehind: [
    'The server shows {0} entries, but the log has signed for {1}.',
    '服务器展示 {0} 个条目，但日志已签署 {1} 个。',
    '伺服器展示 {0} 個條目，但日誌已簽署 {1} 個。',
  ],
  logWithheld: [
    'The entries that the server gives are not those that the log signed for.',
    '服务器提供的条目并非日志所签署的条目。',
    '伺服器提供的條目並非日誌所簽署的條目。',
  ],
  logTooLong: [
    'The log has more than {0} entries: follow it with daymark log monitor.',
    '日志超过 {0} 个条目：请用 daymark log monitor 跟踪。',
    '日誌超過 {0} 個條目：請用 daymark log monitor 追蹤。',
  ],
  otherLog: [
    'This checkpoint is of another log of the fleet: {0}.',
    '该检查点属于机群的另一份日志：{0}。',
    '該檢查點屬於機群的另一份日誌：{0}。',
  ],
  headUncosigned: [
    'The newest checkpoint still lacks cosignatures that the charter demands.',
    '最新检查点仍缺少章程要求的联署。',
    '最新檢查點仍缺少章程要求的聯署。',
  ],
  entriesUnjudged: [
    '{0} {0:entry rests|entries rest} on a charter that is not proven here. Amendments are read with a credential.',
    '{0} 个条目所依据的章程未在本页得到证明。读取修订需要凭证。',
    '{0} 個條目所依據的章程未在本頁得到證明。讀取修訂需要憑證。',
  ],
  ordersUnproven: [
    'The server gives no proof for {0} {0:entry|entries} in the log that may concern your chips: see Orders.',
    '日志中有 {0} 个可能涉及您芯片的条目，服务器未提供证明：见“命令”。',
    '日誌中有 {0} 個可能涉及您晶片的條目，伺服器未提供證明：見「命令」。',
  ],
  chipsHidden: [
    'The server shows no chip for {0} {0:enrolment|enrolments} in the log.',
    '日志中有 {0} 项登记，服务器未展示对应芯片。',
    '日誌中有 {0} 項登記，伺服器未展示對應晶片。',
  ],
  chipsAhead: [
    '{0} {0:chip has|chips have} seen a longer or another log than the server shows here.',
    '{0} 块芯片见过的日志比服务器在此展示的更长或不同。',
    '{0} 塊晶片見過的日誌比伺服器在此展示的更長或不同。',
  ],
  fleetTooLarge: [
    'The fleet has more than {0} chips: use daymark fleet census.',
    '机群超过 {0} 块芯片：请用 daymark fleet census。',
    '機群超過 {0} 塊晶片：請用 daymark fleet census。',
  ],

  unreachable: [
    'The authority does not answer. What you see may be out of date.',
    '管理机构没有响应。所示内容可能已过时。',
    '管理機構沒有回應。所示內容可能已過時。',
  ],
  serverSays: ['The server says: {0}', '服务器称：{0}', '伺服器稱：{0}'],
  otherAnswer: [
    'The server answered with something else than what was asked for.',
    '服务器的回答与所请求的内容不符。',
    '伺服器的回答與所請求的內容不符。',
  ],
  otherCharter: [
    "This fleet's first charter is not the one that you trust. Its fingerprint is {0}.",
    '该机群的初始章程不是您信任的章程。其指纹为 {0}。',
    '該機群的初始章程不是您信任的章程。其指紋為 {0}。',
  ],
  noTrust: [
    "You have named no charter, so everything here is the server's word.",
    '您尚未指定章程，此处一切均只是服务器的说法。',
    '您尚未指定章程，此處一切均只是伺服器的說法。',
  ],
  verifierStopped: [
    'The verifier stopped; load the page again ({0}).',
    '核实程序已停止，请重新加载本页（{0}）。',
    '核實程式已停止，請重新載入本頁（{0}）。',
  ],

  'verifiers.agree': ['Both verifiers agree.', '两个核实程序结论一致。', '兩個核實程式結論一致。'],
  'verifiers.deviceOnly': [
    "The device's report is judged by the first verifier alone.",
    '设备报告仅由第一个核实程序判断。',
    '裝置報告僅由第一個核實程式判斷。',
  ],
  'verifiers.disagree': [
    "The two verifiers disagree. Don't rely on this file, and report it.",
    '两个核实程序结论不一致。请勿依赖此文件，并请报告。',
    '兩個核實程式結論不一致。請勿依賴此檔案，並請回報。',
  ],
  forgeable: ['root on the host could forge this', '主机的 root 可以伪造', '主機的 root 可以偽造'],
  notShown: [
    "A bundle does not show who holds the charter's keys, what was ordered after it was made, or what other firmware does.",
    '证据包不能说明章程的密钥由谁持有、生成之后有何命令，以及其他固件的行为。',
    '證據包不能說明章程的金鑰由誰持有、產生之後有何命令，以及其他韌體的行為。',
  ],
  trustHint: [
    'Take it from daymark up, a contract or a letter: never from the server or the file that you are checking.',
    '请取自 daymark up、合同或信函，切勿取自正在核查的服务器或文件。',
    '請取自 daymark up、合約或信函，切勿取自正在查核的伺服器或檔案。',
  ],
  fingerprintForm: [
    'A fingerprint has 64 hexadecimal digits.',
    '指纹由 64 位十六进制数字组成。',
    '指紋由 64 位十六進位數字組成。',
  ],
  dropHint: [
    'Drop the file here, or choose it.',
    '将文件拖到此处，或点击选择。',
    '將檔案拖到此處，或點選選擇。',
  ],
  fileEmpty: ['{0} is empty.', '{0} 是空文件。', '{0} 是空檔案。'],
  fileTooLarge: [
    '{0} is too large: such a file has at most {1} bytes.',
    '{0} 过大：此类文件至多 {1} 字节。',
    '{0} 過大：此類檔案至多 {1} 位元組。',
  ],
  noBundle: [
    "{0} is no chip's bundle. Unpack it if it is an archive; daymark verify takes other kinds of proof.",
    '{0} 不是芯片的证据包。若是压缩包请先解压；其他证明请用 daymark verify。',
    '{0} 不是晶片的證據包。若是壓縮檔請先解壓；其他證明請用 daymark verify。',
  ],
  tooManyBundles: [
    'Bundles are saved for at most {0} at once: filter the list.',
    '一次至多保存 {0} 个证据包：请先筛选列表。',
    '一次至多儲存 {0} 個證據包：請先篩選清單。',
  ],
  noChipsNamed: [
    'These rows name no chip of this fleet.',
    '这些行未涉及本机群的芯片。',
    '這些列未涉及本機群的晶片。',
  ],
  reportHint: [
    'The program judges the evidence; this page shows the report that it prints:',
    '证据由命令行程序判断，本页展示其输出的报告：',
    '證據由命令列程式判斷，本頁展示其輸出的報告：',
  ],
  noReport: [
    '{0} is not the JSON that the command above prints.',
    '{0} 不是上述命令输出的 JSON。',
    '{0} 不是上述命令輸出的 JSON。',
  ],
  outdatedReport: [
    'An older version of Daymark wrote this report, and may have claimed too much. Run the command again.',
    '本报告由旧版 Daymark 生成，结论可能过强。请重新运行该命令。',
    '本報告由舊版 Daymark 產生，結論可能過強。請重新執行該命令。',
  ],
  termsWaiting: [
    'Licence terms begin to bind {0} {0:chip|chips}, the first on {1}.',
    '许可条款即将约束 {0} 块芯片，最早于 {1} 生效。',
    '許可條款即將約束 {0} 塊晶片，最早於 {1} 生效。',
  ],
  rehearsal: [
    "(a rehearsal: not judged under the maker's root)",
    '（演练：未按制造商的根证书判断）',
    '（演練：未按製造商的根憑證判斷）',
  ],

  term: [
    'Unless its quorum confirms it, the suspension ends by {0}.',
    '除非法定人数予以确认，暂停最迟于 {0} 结束。',
    '除非法定人數予以確認，暫停最遲於 {0} 結束。',
  ],
  appealAgainst: [
    'The owner appeals against order {0}: {1}',
    '所有者对命令 {0} 提出申诉：{1}',
    '所有者對命令 {0} 提出申訴：{1}',
  ],
  signElsewhere: [
    'Keys never enter this page. Each party signs where its key is:',
    '密钥绝不进入本页。各方在其密钥所在处签名：',
    '金鑰絕不進入本頁。各方在其金鑰所在處簽署：',
  ],
  signaturesMissing: [
    "These signatures don't fill the quorum yet.",
    '现有签名尚未达到法定人数。',
    '現有簽章尚未達到法定人數。',
  ],
  isKey: [
    'This is a key, and was sent nowhere. Bring the file that you signed with it.',
    '这是密钥，未发送到任何地方。请提供用它签名的文件。',
    '這是金鑰，未傳送到任何地方。請提供用它簽署的檔案。',
  ],
  otherKinds: [
    'Other kinds are drafted by daymark order draft, and can be read and submitted here.',
    '其他类别请用 daymark order draft 起草，可在本页阅读并提交。',
    '其他類別請用 daymark order draft 起草，可在本頁閱讀並提交。',
  ],
  nameChips: [
    'An order names 1 to {0} chips.',
    '一项命令可指定 1 至 {0} 块芯片。',
    '一項命令可指定 1 至 {0} 塊晶片。',
  ],
  chipNotUnique: [
    '“{0}” fits {1} of the chips checked so far: give a whole serial number or id.',
    '“{0}”与已核对芯片中的 {1} 块相符：请给出完整的序列号或标识。',
    '「{0}」與已核對晶片中的 {1} 塊相符：請給出完整的序號或識別碼。',
  ],
  reasonSize: [
    'Give a reason of at most {0} bytes; a Chinese character takes three.',
    '请给出不超过 {0} 字节的理由；一个汉字占三个字节。',
    '請給出不超過 {0} 位元組的理由；一個漢字佔三個位元組。',
  ],

  credentialHint: [
    'It is kept for this tab alone. On the machine of daymark up, daymark console signs you in.',
    '仅在本标签页保留。在运行 daymark up 的机器上，可用 daymark console 登录。',
    '僅在本分頁保留。在執行 daymark up 的機器上，可用 daymark console 登入。',
  ],
  credentialForm: [
    'A credential is “daymark-credential-” and 64 hexadecimal digits.',
    '凭证由“daymark-credential-”和 64 位十六进制数字组成。',
    '憑證由「daymark-credential-」和 64 位十六進位數字組成。',
  ],
  needsTls: [
    'A credential goes to another machine by https alone.',
    '凭证只能通过 https 发往其他机器。',
    '憑證只能透過 https 傳往其他機器。',
  ],
  linkSpent: [
    'This link was used already, or replaced. daymark console makes a new one.',
    '此链接已被使用或替换。请用 daymark console 生成新链接。',
    '此連結已被使用或取代。請用 daymark console 產生新連結。',
  ],
  adminsOnly: [
    'Credentials are granted and revoked by an admin.',
    '凭证由管理员授予和撤销。',
    '憑證由管理員授予和撤銷。',
  ],
  shownOnce: [
    'Credential {0} is shown this once. Programs read it from a file of mode 0600.',
    '凭证 {0} 仅显示这一次。程序从权限为 0600 的文件读取它。',
    '憑證 {0} 僅顯示這一次。程式從權限為 0600 的檔案讀取它。',
  ],
  reallyRevoke: [
    'Revoke {0} ({1})? Its holder is shut out at once. Chips behind an agent get no more licences.',
    '撤销 {0}（{1}）？持有者将立即无法访问。代理所服务的芯片将得不到新许可。',
    '撤銷 {0}（{1}）？持有者將立即無法存取。代理所服務的晶片將得不到新許可。',
  ],
} as const;
