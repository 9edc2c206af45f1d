// Answers, explanations and refusals.
export const sentences = {
  'means.verified': [
    '– this page verified the complete proof against your charter.',
    '——本页已对照您的章程核实完整证明。',
    '——本頁已對照您的章程核實完整證明。',
  ],
  'means.signed': [
    '– the signature is valid, but the content is only what the signer reports. Root on a host can forge the statements and round-trip times of its GPUs (level L1).',
    '——签名有效，但内容只是签名者的单方声明。主机的 root 用户可以伪造本机加速卡的声明和往返时延（L1 级）。',
    '——簽章有效，但內容只是簽署者的單方聲明。主機的 root 使用者可以偽造本機加速卡的聲明和往返時延（L1 級）。',
  ],
  'means.server': ['– no evidence supports this yet.', '——尚无任何佐证。', '——尚無任何佐證。'],
  servedForm: [
    'This page was loaded from the server that you are checking. To avoid trusting that server, use a saved copy (daymark console --save FILE).',
    '本页由您正在核查的服务器提供。如不想依赖该服务器，请使用保存的副本（daymark console --save FILE）。',
    '本頁由您正在查核的伺服器提供。如不想依賴該伺服器，請使用儲存的副本（daymark console --save FILE）。',
  ],
  savedForm: [
    'This is a saved copy of the console, so it does not have to trust any server. Compare its SHA-256 hash with that of the release.',
    '这是控制台的已保存副本，无需信任任何服务器。请将其 SHA-256 值与发行版核对。',
    '這是主控台的已儲存副本，無需信任任何伺服器。請將其 SHA-256 值與發行版核對。',
  ],
  trial: [
    'This is a trial charter. One person may hold all of its keys, so it proves nothing to others.',
    '这是试用章程。全部密钥可能由一人持有，因此不能向他人证明任何事。',
    '這是試用章程。全部金鑰可能由一人持有，因此不能向他人證明任何事。',
  ],
  meteringOnly: [
    'This fleet only meters. One organisation holds all its keys, and nobody can restrict its GPUs.',
    '此机群仅用于计量。所有密钥均由一个组织持有，任何人都无法限制其加速卡。',
    '此機群僅用於計量。所有金鑰均由一個組織持有，任何人都無法限制其加速卡。',
  ],
  loading: ['Loading and verifying…', '正在读取并核实…', '正在讀取並核實…'],

  'fleet.fine': [
    'No GPU is suspended, and no restriction has been announced.',
    '没有加速卡被暂停，也没有已公布的限制。',
    '沒有加速卡被暫停，也沒有已公布的限制。',
  ],
  'fleet.faulty': [
    "The server's proof is invalid for {0} {0:GPU|GPUs}.",
    '服务器为 {0} 张加速卡提供的证明无效。',
    '伺服器為 {0} 張加速卡提供的證明無效。',
  ],
  'fleet.suspended': [
    '{0} {0:GPU is|GPUs are} suspended.',
    '{0} 张加速卡已被暂停。',
    '{0} 張加速卡已被暫停。',
  ],
  'fleet.lapsed': [
    'The {0:licence|licences} of {0} {0:GPU has|GPUs have} lapsed or been denied.',
    '{0} 张加速卡的许可已失效或被拒发。',
    '{0} 張加速卡的許可已失效或遭拒發。',
  ],
  'fleet.waived': [
    '{0} {0:GPU has|GPUs have} a licence problem, but the charter waives the stop.',
    '{0} 张加速卡的许可有问题，但按章程不会因此停止。',
    '{0} 張加速卡的許可有問題，但按章程不會因此停止。',
  ],
  'fleet.suspending': [
    '{0} {0:GPU is|GPUs are} about to be suspended.',
    '{0} 张加速卡即将被暂停。',
    '{0} 張加速卡即將被暫停。',
  ],
  'fleet.lapsing': [
    '{0} {0:GPU is|GPUs are} about to lose {0:its licence|their licences}.',
    '{0} 张加速卡即将失去许可。',
    '{0} 張加速卡即將失去許可。',
  ],
  'fleet.announced': [
    'No GPU is suspended, but a change has been announced.',
    '没有加速卡被暂停，但有已公布的变更。',
    '沒有加速卡被暫停，但有已公布的變更。',
  ],
  'fleet.unknown': [
    'No order suspends your GPUs, but {0} {0:is|are} out of contact or not checked.',
    '没有指令暂停您的加速卡，但有 {0} 张失联或尚未核实。',
    '沒有指令暫停您的加速卡，但有 {0} 張失聯或尚未核實。',
  ],
  'fleet.withheld': [
    'No order suspends your GPUs. Your key or credential has no permission to read their signed states.',
    '没有指令暂停您的加速卡。您的密钥或凭据无权读取其已签名的状态。',
    '沒有指令暫停您的加速卡。您的金鑰或憑證無權讀取其已簽章的狀態。',
  ],
  'fleet.unsure': [
    'This page has not verified whether any of your GPUs are suspended.',
    '本页尚未核实是否有加速卡被暂停。',
    '本頁尚未核實是否有加速卡被暫停。',
  ],
  checkedSoFar: [
    'Checked in this browser: {0} of {1} GPUs and {2} log {2:entry|entries}.',
    '本浏览器已核对：{0}/{1} 张加速卡，{2} 个日志条目。',
    '本瀏覽器已核對：{0}/{1} 張加速卡，{2} 個日誌條目。',
  ],
  checkedWithoutStates: [
    'Checked in this browser: the enrolments of {0} of {1} GPUs, and {2} log {2:entry|entries}.',
    '本浏览器已核对：{0}/{1} 张加速卡的登记，{2} 个日志条目。',
    '本瀏覽器已核對：{0}/{1} 張加速卡的登記，{2} 個日誌條目。',
  ],
  mapLabel: [
    'Map of the areas that are listed below.',
    '下列位置范围的地图。',
    '下列位置範圍的地圖。',
  ],
  discNote: [
    'Each circle is based on a single beacon.',
    '每个圆形范围仅依据一个信标。',
    '每個圓形範圍僅依據一個信標。',
  ],
  noSuchChip: [
    'The server does not list a GPU with this chip ID.',
    '服务器未列出具有此芯片 ID 的加速卡。',
    '伺服器未列出具有此晶片 ID 的加速卡。',
  ],

  'log.fine': [
    'The log is consistent, and all {0} entries are valid.',
    '日志一致，{0} 个条目全部有效。',
    '日誌一致，{0} 個條目全部有效。',
  ],
  'log.split': ['The log has split into two histories.', '日志已分叉。', '日誌已分叉。'],
  'log.unlawful': [
    '{0} {0:entry violates|entries violate} the charter. GPUs do not apply such entries.',
    '{0} 个条目违反章程，加速卡不会执行这类条目。',
    '{0} 個條目違反章程，加速卡不會執行這類條目。',
  ],
  'log.reading': [
    'Verifying entry {0} of {1}…',
    '正在核实第 {0}/{1} 个条目…',
    '正在核實第 {0}/{1} 個條目…',
  ],
  'log.unsure': [
    'The log has not been verified up to the present.',
    '尚未核实到日志的最新状态。',
    '尚未核實到日誌的最新狀態。',
  ],
  'log.scope': [
    "This page checks the public part of each entry: its signatures, its quorum and the charter's limits. Open an order to also check its content and when it was logged.",
    '本页核实每个条目的公开部分：签名、签名门限和章程规定的限制。打开某项指令，还可核实其内容和收录时间。',
    '本頁核實每個條目的公開部分：簽章、簽章門檻和章程規定的限制。開啟某項指令，還可核實其內容和收錄時間。',
  ],
  compareWhy: [
    'This browser stores the latest checkpoint, so it detects a rewritten log. Load a checkpoint from a mirror or a colleague to find out whether the server shows you an outdated or different log.',
    '本浏览器会保存最新检查点，因此能发现日志被改写。载入镜像或同事提供的检查点，可以确认服务器向您展示的日志是否过时或与他人不同。',
    '本瀏覽器會儲存最新檢查點，因此能發現日誌被改寫。載入鏡像或同事提供的檢查點，可以確認伺服器向您顯示的日誌是否過時或與他人不同。',
  ],
  sameHistory: [
    'That checkpoint is consistent with this log.',
    '该检查点与本日志一致。',
    '該檢查點與本日誌一致。',
  ],
  splitFound: [
    "The log signed two conflicting histories, with {0} and {1} entries. Send both checkpoints to the charter's parties. This page has stopped following the log.",
    '日志签署了两份相互矛盾的历史，分别有 {0} 和 {1} 个条目。请将两个检查点发给章程的各签署方。本页已停止跟踪该日志。',
    '日誌簽署了兩份相互矛盾的歷史，分別有 {0} 和 {1} 個條目。請將兩個檢查點傳給章程的各簽署方。本頁已停止追蹤該日誌。',
  ],
  logBehind: [
    'The server shows {0} entries, but the log has signed a checkpoint with {1}.',
    '服务器只展示了 {0} 个条目，但日志已签署包含 {1} 个条目的检查点。',
    '伺服器只顯示了 {0} 個條目，但日誌已簽署包含 {1} 個條目的檢查點。',
  ],
  logWithheld: [
    "The entries from the server do not match the log's signed checkpoint.",
    '服务器提供的条目与日志签署的检查点不符。',
    '伺服器提供的條目與日誌簽署的檢查點不符。',
  ],
  logTooLong: [
    'The log has more than {0} entries, which is too many for this page. Use daymark service monitor instead.',
    '日志超过 {0} 个条目，本页无法处理。请改用 daymark service monitor。',
    '日誌超過 {0} 個條目，本頁無法處理。請改用 daymark service monitor。',
  ],
  otherLog: [
    'This checkpoint belongs to a different log of this fleet: {0}.',
    '该检查点属于机群的另一份日志：{0}。',
    '該檢查點屬於機群的另一份日誌：{0}。',
  ],
  headUncosigned: [
    'The latest checkpoint does not yet have all the cosignatures that the charter requires.',
    '最新检查点仍缺少章程要求的联署。',
    '最新檢查點仍缺少章程要求的聯署。',
  ],
  entriesUnjudged: [
    '{0} {0:entry depends|entries depend} on a charter that this page has not verified. You need a credential to read amendments.',
    '{0} 个条目所依据的章程尚未经本页核实。读取章程修订需要凭证。',
    '{0} 個條目所依據的章程尚未經本頁核實。讀取章程修訂需要憑證。',
  ],
  ordersUnproven: [
    'The server provided no proof for {0} log {0:entry|entries} that may affect your GPUs. See the Orders page.',
    '日志中有 {0} 个可能涉及您加速卡的条目，服务器未提供证明：见“指令”。',
    '日誌中有 {0} 個可能涉及您加速卡的條目，伺服器未提供證明：見「指令」。',
  ],
  chipsHidden: [
    'The log contains {0} {0:enrolment|enrolments} for which the server lists no GPU.',
    '日志中有 {0} 项登记，服务器未展示对应加速卡。',
    '日誌中有 {0} 項登記，伺服器未展示對應加速卡。',
  ],
  chipsAhead: [
    '{0} {0:GPU has|GPUs have} seen a log that is longer than, or different from, the one that the server shows here.',
    '{0} 张加速卡见过的日志比服务器在此展示的更长或不同。',
    '{0} 張加速卡見過的日誌比伺服器在此展示的更長或不同。',
  ],
  fleetTooLarge: [
    'The fleet has more than {0} GPUs, which is too many for this page. Use daymark audit census instead.',
    '机群超过 {0} 张加速卡，本页无法处理。请改用 daymark audit census。',
    '機群超過 {0} 張加速卡，本頁無法處理。請改用 daymark audit census。',
  ],

  unreachable: [
    'The authority is not responding. This page may be out of date.',
    '管理机构没有响应。所示内容可能已过时。',
    '管理機構沒有回應。所示內容可能已過時。',
  ],
  serverSays: ['The server responded: {0}', '服务器返回：{0}', '伺服器回應：{0}'],
  otherAnswer: [
    "The server's response does not match the request.",
    '服务器的响应与请求不符。',
    '伺服器的回應與請求不符。',
  ],
  otherCharter: [
    "This fleet's first charter is not the one that you trust. Its fingerprint is {0}.",
    '该机群的初始章程不是您信任的章程。其指纹为 {0}。',
    '該機群的初始章程不是您信任的章程。其指紋為 {0}。',
  ],
  noTrust: [
    'You have not entered a trusted charter, so everything here is only reported by the server.',
    '您尚未指定受信任的章程，因此本页内容均为服务器单方声明。',
    '您尚未指定受信任的章程，因此本頁內容均為伺服器單方聲明。',
  ],
  verifierStopped: [
    'The verifier has stopped ({0}). Reload the page.',
    '核实程序已停止，请重新加载本页（{0}）。',
    '核實程式已停止，請重新載入本頁（{0}）。',
  ],

  'verifiers.agree': ['Both verifiers agree.', '两个核实程序结论一致。', '兩個核實程式結論一致。'],
  'verifiers.deviceOnly': [
    "Only the first verifier checks the device's attestation report.",
    '设备的证明报告仅由第一个核实程序检查。',
    '裝置的證明報告僅由第一個核實程式檢查。',
  ],
  'verifiers.disagree': [
    'The two verifiers disagree. Do not rely on this file, and please report this as a bug.',
    '两个核实程序结论不一致。请勿采信此文件，并请报告此缺陷。',
    '兩個核實程式結論不一致。請勿採信此檔案，並請回報此錯誤。',
  ],
  forgeable: [
    'root on the host could forge this',
    '主机的 root 用户可以伪造此内容',
    '主機的 root 使用者可以偽造此內容',
  ],
  notShown: [
    "A bundle does not show who holds the charter's keys, which orders were issued after it was created, or what other firmware does.",
    '证据包不能说明章程的密钥由谁持有、生成之后有何指令，以及其他固件的行为。',
    '證據包不能說明章程的金鑰由誰持有、產生之後有何指令，以及其他韌體的行為。',
  ],
  trustHint: [
    'Get the fingerprint from daymark up, a contract or a letter. Never take it from the server or the file that you are checking.',
    '请从 daymark up 的输出、合同或信函中获取指纹，切勿使用正在核查的服务器或文件所给的指纹。',
    '請從 daymark up 的輸出、合約或信函中取得指紋，切勿使用正在查核的伺服器或檔案所給的指紋。',
  ],
  fingerprintForm: [
    'A fingerprint has 64 hexadecimal digits.',
    '指纹由 64 位十六进制数字组成。',
    '指紋由 64 位十六進位數字組成。',
  ],
  dropHint: [
    'Drop a file here, or choose one.',
    '将文件拖到此处，或点击选择。',
    '將檔案拖到此處，或點選選擇。',
  ],
  fileEmpty: ['{0} is empty.', '{0} 是空文件。', '{0} 是空檔案。'],
  fileTooLarge: [
    '{0} is too large. The limit for this type of file is {1} bytes.',
    '{0} 过大：此类文件至多 {1} 字节。',
    '{0} 過大：此類檔案至多 {1} 位元組。',
  ],
  noBundle: [
    '{0} is not a GPU evidence bundle or the .proof file of a usage statement. If it is an archive, unpack it first. For other kinds of proof, use daymark verify.',
    '{0} 不是加速卡的证据包，也不是用量对账单的 .proof 文件。若是压缩包请先解压；其他证明请用 daymark verify。',
    '{0} 不是加速卡的證據包，也不是用量對帳單的 .proof 檔案。若是壓縮檔請先解壓；其他證明請用 daymark verify。',
  ],
  tooManyBundles: [
    'You can save at most {0} bundles at a time. Filter the list first.',
    '一次至多保存 {0} 个证据包：请先筛选列表。',
    '一次至多儲存 {0} 個證據包：請先篩選清單。',
  ],
  noChipsNamed: [
    'These rows do not refer to any GPU in this fleet.',
    '这些行未涉及本机群的加速卡。',
    '這些列未涉及本機群的加速卡。',
  ],
  outdatedReport: [
    'This report was written by an older version of Daymark and may claim more than the evidence shows. Run the command again.',
    '本报告由旧版 Daymark 生成，其结论可能超出证据所能证明的范围。请重新运行该命令。',
    '本報告由舊版 Daymark 產生，其結論可能超出證據所能證明的範圍。請重新執行該命令。',
  ],
  termsWaiting: [
    'Licence terms will take effect for {0} {0:GPU|GPUs}, on {1} at the earliest.',
    '许可条款即将对 {0} 张加速卡生效，最早于 {1}。',
    '許可條款即將對 {0} 張加速卡生效，最早於 {1}。',
  ],
  rehearsal: [
    "(simulation: not verified against the maker's root certificate)",
    '（模拟：未对照制造商的根证书核实）',
    '（模擬：未對照製造商的根憑證核實）',
  ],

  term: [
    'Unless a quorum confirms it, the suspension ends by {0}.',
    '除非达到签名门限的签署方予以确认，暂停最迟于 {0} 结束。',
    '除非達到簽章門檻的簽署方予以確認，暫停最遲於 {0} 結束。',
  ],
  appealAgainst: [
    'The owner appeals against order {0}: {1}',
    '所有者对指令 {0} 提出申诉：{1}',
    '所有者對指令 {0} 提出申訴：{1}',
  ],
  isKey: [
    'This file is a key. It was not sent anywhere. Choose the file that you signed with it.',
    '这是密钥文件，未被发送到任何地方。请选择用它签名的文件。',
    '這是金鑰檔案，未被傳送到任何地方。請選擇用它簽署的檔案。',
  ],
  otherKinds: [
    'To draft other types of order, use daymark order draft. You can then review and submit them here.',
    '其他类别的指令请用 daymark order draft 起草，之后可在本页查看并提交。',
    '其他類別的指令請用 daymark order draft 起草，之後可在本頁檢視並提交。',
  ],
  nameChips: [
    'An order must list between 1 and {0} GPUs.',
    '一项指令可指定 1 至 {0} 张加速卡。',
    '一項指令可指定 1 至 {0} 張加速卡。',
  ],
  chipNotUnique: [
    '“{0}” matches {1} of the GPUs checked so far. Enter host/name, a complete serial number or a chip ID.',
    '在已核对的加速卡中，“{0}”匹配到 {1} 张。请输入“主机/名称”、完整的序列号或芯片 ID。',
    '在已核對的加速卡中，「{0}」符合 {1} 張。請輸入「主機/名稱」、完整的序號或晶片 ID。',
  ],
  reasonSize: [
    'Enter a reason of at most {0} bytes. A Chinese character counts as three bytes.',
    '请给出不超过 {0} 字节的理由；一个汉字占三个字节。',
    '請給出不超過 {0} 位元組的理由；一個漢字佔三個位元組。',
  ],

  credentialHint: [
    'The credential is stored for this tab only. On the machine that runs daymark up, you can run daymark console to sign in.',
    '仅在本标签页保留。在运行 daymark up 的机器上，可用 daymark console 登录。',
    '僅在本分頁保留。在執行 daymark up 的機器上，可用 daymark console 登入。',
  ],
  credentialForm: [
    'A credential consists of “daymark-credential-” followed by 64 hexadecimal digits.',
    '凭证由“daymark-credential-”和 64 位十六进制数字组成。',
    '憑證由「daymark-credential-」和 64 位十六進位數字組成。',
  ],
  needsTls: [
    'A credential can only be sent to another machine over HTTPS.',
    '凭证只能通过 https 发往其他机器。',
    '憑證只能透過 https 傳往其他機器。',
  ],
  linkSpent: [
    'This link has already been used or was replaced. Run daymark console to get a new one.',
    '此链接已被使用或替换。请用 daymark console 生成新链接。',
    '此連結已被使用或取代。請用 daymark console 產生新連結。',
  ],
  adminsOnly: [
    'Only an admin can grant and revoke credentials.',
    '只有管理员可以授予和撤销凭证。',
    '只有管理員可以授予和撤銷憑證。',
  ],
  shownOnce: [
    'Credential {0} is shown only once. To use it with a program, save it in a file with mode 0600.',
    '凭证 {0} 仅显示一次。如需供程序使用，请将其保存到权限为 0600 的文件中。',
    '憑證 {0} 僅顯示一次。如需供程式使用，請將其儲存到權限為 0600 的檔案中。',
  ],
  reallyRevoke: [
    'Revoke {0} ({1})? Its holder loses access immediately. If the holder is an agent, its GPUs receive no more licences.',
    '撤销 {0}（{1}）？持有者将立即无法访问。代理所服务的加速卡将得不到新许可。',
    '撤銷 {0}（{1}）？持有者將立即無法存取。代理所服務的加速卡將得不到新許可。',
  ],
} as const;
