#include "daymark/dossier/exhibit.h"

#include <algorithm>
#include <array>

namespace daymark::dossier {

namespace {

using report::Translated;

const std::array<Translated, 26> file_titles{
    {{"GPU report", "加速卡报告", "加速卡報告"},
     {"reference values", "参考值", "參考值"},
     {"certificates", "证书", "憑證"},
     {"revocation response", "吊销状态答复", "撤銷狀態答覆"},
     {"TPM statement", "TPM 陈述", "TPM 陳述"},
     {"signature of a TPM", "TPM 签名", "TPM 簽章"},
     {"PCR values", "PCR 值", "PCR 值"},
     {"boot log", "启动日志", "啟動日誌"},
     {"host description", "主机描述", "主機描述"},
     {"activation of a TPM's credential", "TPM 凭据激活记录", "TPM 憑據啟用記錄"},
     {"token", "令牌", "權杖"},
     {"governor attestation", "治理器证明", "治理器證明"},
     {"GPU bundle", "加速卡证据包", "加速卡證據包"},
     {"proof of usage", "使用证明", "使用證明"},
     {"model signature", "模型签名", "模型簽章"},
     {"host audit", "主机审计", "主機稽核"},
     {"record of outbound traffic", "本机出站流量记录", "本機外送流量記錄"},
     {"stocktake challenge", "盘点请求", "盤點請求"},
     {"auditor's list", "审计方清单", "稽核方清單"},
     {"stocktake answer", "盘点应答", "盤點應答"},
     {"stocktake record", "盘点记录", "盤點記錄"},
     {"written answers", "书面答复", "書面答覆"},
     {"attachment", "附件", "附件"},
     {"public key", "公钥", "公鑰"},
     {"secret key", "私钥", "私鑰"},
     {"not used", "未使用", "未使用"}}};

bool is_plain_in_shell(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
         std::string_view("_-./,:=+@%").contains(c);
}

}  // namespace

const Translated& title_of(FileKind kind) {
  return file_titles.at(static_cast<std::size_t>(kind));
}

Finding finding_of(Proof proof, Bearing bearing, Errc reason, Level level) {
  Finding out;
  out.proof = proof;
  out.bearing = bearing;
  out.reason = reason;
  out.level = level;
  return out;
}

Translated in_every_language(const std::string& text) {
  return {text, text, text};
}

std::string shell_word(const std::string& text) {
  // A file name must not be taken for an option.
  std::string word = text.starts_with('-') ? "./" + text : text;
  if (!word.empty() && std::ranges::all_of(word, is_plain_in_shell)) return word;
  std::string out = "'";
  for (const char c : word)
    out += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return out + "'";
}

}  // namespace daymark::dossier
