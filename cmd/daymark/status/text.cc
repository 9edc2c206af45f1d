#include "status/text.h"

#include <algorithm>

#include "common/localised.h"

#include "daymark/agent/words.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"

namespace daymark::cli {

namespace {

report::Translated announced_name(order::OrderKind kind) {
  switch (kind) {
    case order::OrderKind::suspend: return {"suspension", "暂停", "暫停"};
    case order::OrderKind::policy: return {"policy change", "策略变更", "政策變更"};
    case order::OrderKind::firmware: return {"firmware order", "固件指令", "韌體指令"};
    case order::OrderKind::transfer: return {"transfer", "所有权转移", "所有權轉移"};
    case order::OrderKind::amend: return {"charter amendment", "章程修订", "章程修訂"};
    default: return {"order", "指令", "指令"};
  }
}

bool is_order_next(const governor::Status& status) {
  return status.pending_count > 0 && status.pending[0].binds_at == status.next_at;
}

/// The next restriction is the first announced order, or else the queued licence.
std::string next_restriction(const governor::Status& status, Language language) {
  return localised(language, is_order_next(status)
                                 ? announced_name(status.pending[0].kind)
                                 : report::Translated{"new licence", "新许可", "新許可"});
}

/// {0} is the time left and {1} is the next restriction.
report::Translated next_event_format(governor::NextEvent event) {
  using enum governor::NextEvent;
  switch (event) {
    case licence_ends: return {"licence ends in {0}", "许可 {0}后到期", "許可 {0}後到期"};
    case grace_ends: return {"grace period ends in {0}", "宽限期 {0}后结束", "寬限期 {0}後結束"};
    case suspension_ends: return {"suspension ends in {0}", "暂停 {0}后结束", "暫停 {0}後結束"};
    case restriction_binds: return {"{1} takes effect in {0}", "{1} {0}后生效", "{1} {0}後生效"};
    case lapse_ends: return {"lapse ends in {0}", "失效状态 {0}后结束", "失效狀態 {0}後結束"};
    case sunset: return {"charter ends in {0}", "章程 {0}后终止", "章程 {0}後終止"};
    case time_ages:
      return {"time sync needed within {0}", "须在 {0}内同步时间", "須在 {0}內同步時間"};
    case none: break;
  }
  return {};
}

/// " (2026-03-01T00:00:00Z)", or empty if the governor gave no date.
std::string date_suffix(UnixMillis time) {
  return time.value == 0 ? "" : " (" + to_rfc3339(time) + ")";
}

std::string announcements(const governor::Status& status, Language language) {
  std::string out;
  for (std::size_t i = 0; i < status.pending_count; ++i) {
    const governor::Announced& order = status.pending[i];
    out += localised(
        language,
        {"  announced: {} takes effect at {} (order {})\n", "  已公示：{}将于 {} 生效（指令 {}）\n",
         "  已公示：{}將於 {} 生效（指令 {}）\n"},
        localised(language, announced_name(order.kind)), to_rfc3339(order.binds_at),
        to_hex(order.order));
  }
  if (status.queued.id == 0) return out;
  return out + localised(language,
                         {"  announced: the stricter terms of licence {} take effect at {}\n",
                          "  已公示：许可 {} 中更严格的条款将于 {} 生效\n",
                          "  已公示：許可 {} 中更嚴格的條款將於 {} 生效\n"},
                         status.queued.id, to_rfc3339(status.queued.not_before));
}

}  // namespace

std::string state_label(std::string_view name, Language language) {
  static const auto labels = std::to_array<report::Translated>({
      {"unprovisioned", "未登记", "未登記"},
      {"observing", "仅观察", "僅觀察"},
      {"licensed", "已许可", "已許可"},
      {"grace", "宽限期", "寬限期"},
      {"lapsed", "已失效", "已失效"},
      {"suspended", "已暂停", "已暫停"},
      {"released", "已解除治理", "已解除治理"},
      {"pending", "待批准", "待核准"},
      {"unreachable", "无法连接", "無法連線"},
      {"no report", "尚未上报", "尚未回報"},
  });
  const auto* const found =
      std::ranges::find_if(labels, [&](const auto& label) { return label[0] == name; });
  return found == labels.end() ? std::string(name) : localised(language, *found);
}

std::string next_event_text(const governor::Status& status, Language language) {
  return localised(language, next_event_format(status.next),
                   localised_duration(language, status.next_in),
                   next_restriction(status, language));
}

std::string upcoming_text(const governor::Status& status, Language language) {
  std::string out = next_event_text(status, language);
  const bool knows_time = status.clock.earliest.value > 0;
  if (status.pending_count == 0 || is_order_next(status) || !knows_time) return out;
  const governor::Announced& order = status.pending[0];
  return out + localised(language, {"; ", "；", "；"}) +
         localised(language, next_event_format(governor::NextEvent::restriction_binds),
                   localised_duration(language, order.binds_at - status.clock.earliest),
                   localised(language, announced_name(order.kind)));
}

std::string absent_gpu_text(Language language) {
  return localised(language, {"The driver does not list this GPU, so no jobs are allowed on it.",
                              "驱动程序未列出此加速卡，因此不允许在其上运行作业。",
                              "驅動程式未列出此加速卡，因此不允許在其上執行作業。"});
}

std::string gpu_status_text(const agent::AgentState& state, Language language) {
  const governor::Status& status = state.status.status;
  std::string out =
      localised(language, {"GPU {}: {}\n", "加速卡 {}：{}\n", "加速卡 {}：{}\n"},
                to_hex(state.chip.view()), state_label(agent::name_of(status.standing), language));
  if (state.absent) {
    out += localised(language, {"  absent: {}\n", "  不在位：{}\n", "  不在位：{}\n"},
                     absent_gpu_text(language));
  }
  if (status.reason != Errc{}) {
    out += localised(language, {"  reason: {}\n", "  原因：{}\n", "  原因：{}\n"},
                     sentence(status.reason, language));
  }
  const std::string next = status.next == governor::NextEvent::none
                               ? localised(language, {"nothing is scheduled", "无", "無"})
                               : next_event_text(status, language) + date_suffix(status.next_at);
  out += localised(language, {"  next: {}\n", "  下一事件：{}\n", "  下一事件：{}\n"}, next);
  return out + announcements(status, language);
}

std::vector<std::string> remedies_of(const governor::Status& status, Language language) {
  switch (status.standing) {
    case governor::Standing::suspended:
      return {localised(language,
                        {"Wait until the suspension ends at {}.", "等待暂停于 {} 自动结束。",
                         "等待暫停於 {} 自動結束。"},
                        to_rfc3339(status.suspended_until)),
              localised(language,
                        {"Have a quorum sign a resume order. It takes effect at once, "
                         "even if the log is down.",
                         "签署达到签名门限的恢复指令。该指令立即生效，日志不可用时也是如此。",
                         "簽署達到簽章門檻的恢復指令。該指令立即生效，日誌無法使用時也是如此。"})};
    case governor::Standing::lapsed:
      return {localised(
          language, {"Issue a new licence in reply to the GPU's renewal request.",
                     "针对此加速卡的续期请求签发新许可。", "針對此加速卡的續期請求簽發新許可。"})};
    case governor::Standing::grace:
      return {localised(
          language, {"Issue a new licence. If the GPU has no recent proof of time or location, "
                     "restore its connection to the beacons.",
                     "签发新许可。如果加速卡缺少近期的时间或位置证明，请恢复它与信标的连接。",
                     "簽發新許可。如果加速卡缺少近期的時間或位置證明，請恢復它與信標的連線。"})};
    default: return {};
  }
}

}  // namespace daymark::cli
