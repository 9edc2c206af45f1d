#include "common/localised.h"

#include <algorithm>
#include <span>
#include <sstream>

#include "daymark/base/time.h"
#include "daymark/node/installation/gpu_discovery.h"

namespace daymark::cli {

namespace {

using KnownText = std::array<std::string_view, 3>;

constexpr auto duration_units = std::to_array<KnownText>(
    {{"d", "天", "天"}, {"h", "小时", "小時"}, {"min", "分钟", "分鐘"}, {"s", "秒", "秒"}});

constexpr auto known_details = std::to_array<KnownText>({
    {"No such file or directory", "文件或目录不存在", "檔案或目錄不存在"},
    {"Not a directory", "不是目录", "不是目錄"},
    {"Permission denied", "权限不足", "權限不足"},
    {"Operation not permitted", "不允许此操作", "不允許此操作"},
    {"Read-only file system", "文件系统为只读", "檔案系統為唯讀"},
    {"No space left on device", "磁盘空间不足", "磁碟空間不足"},
    {"Connection refused", "连接被拒绝", "連線遭拒"},
    {"Connection timed out", "连接超时", "連線逾時"},
    {"Network is unreachable", "网络不可达", "無法連上網路"},
    {"No route to host", "主机不可达", "無法連上主機"},
    {"this is a stocktake's challenge; see daymark stocktake answer",
     "这是盘点请求，请使用 `daymark stocktake answer`",
     "這是盤點請求，請使用 `daymark stocktake answer`"},
    {"this is an answer to a stocktake; see daymark stocktake judge",
     "这是盘点应答，请使用 `daymark stocktake judge`",
     "這是盤點應答，請使用 `daymark stocktake judge`"},
    {"this is the record of a stocktake; see daymark stocktake judge",
     "这是盘点记录，请使用 `daymark stocktake judge`",
     "這是盤點記錄，請使用 `daymark stocktake judge`"},
    {"this is an auditor's list; use it with daymark stocktake judge --list",
     "这是审计方清单，请使用 `daymark stocktake judge --list`",
     "這是稽核方清單，請使用 `daymark stocktake judge --list`"},
    {"create a new token with `daymark up token`", "请用 `daymark up token` 生成新的加入令牌",
     "請用 `daymark up token` 產生新的加入權杖"},
    {installation::chips_usage,
     "--chips 的值必须是 detect、simulated:N（N 为 1 到 64）或 replay:FILE。",
     "--chips 的值必須是 detect、simulated:N（N 為 1 到 64）或 replay:FILE。"},
});

std::string_view translation_in(std::span<const KnownText> table, std::string_view english,
                                Language language) {
  const auto found =
      std::ranges::find_if(table, [&](const KnownText& text) { return text[0] == english; });
  return found == table.end() ? english : found->at(static_cast<std::size_t>(language));
}

}  // namespace

std::string localised_duration(Language language, Millis span) {
  std::istringstream english(to_words(std::max(span, seconds(1))));
  std::string out;
  for (std::string word; english >> word;)
    out.append(out.empty() ? "" : " ").append(translation_in(duration_units, word, language));
  return out;
}

Failure localised_failure(Language language, Failure failure) {
  std::string& detail = failure.detail;
  // A refusal from an authority ends with an English sentence of the error table.
  for (const ErrorEntry& error : error_table()) {
    const std::string_view english = error.english;
    if (english.empty() || !detail.ends_with(english)) continue;
    detail.replace(detail.size() - english.size(), english.size(), sentence(error.code, language));
    return failure;
  }
  detail = std::string(translation_in(known_details, detail, language));
  return failure;
}

}  // namespace daymark::cli
