#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/result_print.h"
#include "daymark/inventory/stocktake/totals.h"
#include "daymark/report/story.h"

namespace daymark::stocktake {

namespace {

using report::Translated;

/// More lines would scroll the counts off the screen.
constexpr std::size_t lines_most = 20;

const Translated attention_text{"Needs attention", "需要关注", "需要關注"};
const Translated more_text{"… and {} more. Use --csv FILE or --page FILE to see them all.",
                           "……另有 {} 项。用 --csv 或 --page 可导出全部内容。",
                           "……另有 {} 項。用 --csv 或 --page 可匯出全部內容。"};
const Translated others_text{" and {} more", " 等另外 {} 个", " 等另外 {} 個"};
const Translated of_server_text{"server {}, {} GPUs", "服务器 {}，{} 张加速卡",
                                "伺服器 {}，{} 張加速卡"};
const Translated refused_answers_text{"Rejected answers", "不予采信的应答", "不予採信的應答"};
const Translated text_limits_title{"What this can't show", "以上不能证明的内容",
                                   "以上不能證明的內容"};

class JudgementText {
 public:
  JudgementText(const StocktakeResult& judgement, Language language)
      : judgement_(judgement), language_(language) {}

  [[nodiscard]] std::string write() const {
    std::string out = judgement_.title.empty() ? "" : judgement_.title + ": ";
    out += summary_of(judgement_, language_) + "\n";
    if (judgement_.rehearsal) out += rehearsal_words(judgement_, language_) + "\n";
    out += attention() + refused_answers() + "\n" + say(text_limits_title) + "\n";
    for (const std::string& limit : limits_of(judgement_, language_))
      out += "  " + limit + "\n";
    return out;
  }

 private:
  [[nodiscard]] const std::string& say(const Translated& text) const {
    return text.at(static_cast<std::size_t>(language_));
  }

  [[nodiscard]] std::string attention() const {
    std::string counts;
    for (const GpuStatus standing : attention_order) {
      const std::size_t count = count_of(judgement_, standing);
      if (count == 0 || standing == GpuStatus::present) continue;
      const std::size_t total = total_of(judgement_, standing);
      counts += fmt::format("  {:>7}  {}{}\n", total, title_of(standing, language_),
                            extra_words(judgement_, standing, language_));
    }
    return counts.empty() ? counts : "\n" + say(attention_text) + "\n" + counts + "\n" + lines();
  }

  /// Prints the first few groups of each status, so that one status does not hide the others.
  [[nodiscard]] std::string lines() const {
    std::vector<std::vector<GpuGroup>> all;
    for (const GpuStatus standing : attention_order) {
      if (standing != GpuStatus::present) all.push_back(groups_of(judgement_, standing));
    }
    std::erase_if(all, [](const auto& groups) { return groups.empty(); });
    std::string out;
    std::size_t left = 0;
    for (const std::vector<GpuGroup>& groups : all) {
      const std::size_t shown = std::min(groups.size(), lines_most / all.size());
      for (const GpuGroup& one : std::span(groups).first(shown))
        out += line(one);
      for (const GpuGroup& one : std::span(groups).subspan(shown))
        left += one.serials.size();
    }
    return out + (left == 0 ? "" : "  " + filled(more_text, left) + "\n");
  }

  /// Returns a line such as "1610000005600 and 7 more, north, node7: …".
  [[nodiscard]] std::string line(const GpuGroup& group) const {
    const GpuResult& one = *group.first;
    std::string out = "  " + std::string(group.serials.front());
    if (group.serials.size() > 1) out += filled(others_text, group.serials.size() - 1);
    if (!one.chassis.empty() && one.standing == GpuStatus::missing) {
      out =
          "  " + fmt::format(fmt::runtime(say(of_server_text)), one.chassis, group.serials.size());
    }
    const std::string place = place_words(one.hall, one.host);
    if (!place.empty()) out += ", " + place;
    return out + ": " + reason_words(one.reason, one.words, language_) + "\n";
  }

  [[nodiscard]] std::string filled(const Translated& text, std::size_t count) const {
    return fmt::format(fmt::runtime(say(text)), count);
  }

  /// This includes the answers from which no GPU could be read.
  [[nodiscard]] std::string refused_answers() const {
    std::string out;
    std::size_t count = 0;
    for (const HostResult& host : judgement_.hosts) {
      if (!host.refused || ++count > lines_most) continue;
      out += fmt::format("  {}: {}\n", host.file, reason_words(host.reason, {}, language_));
    }
    if (count > lines_most) {
      out += "  " + filled(more_text, count - lines_most) + "\n";
    }
    return out.empty() ? out : "\n" + say(refused_answers_text) + "\n" + out;
  }

  const StocktakeResult& judgement_;
  Language language_;
};

}  // namespace

std::string to_text(const StocktakeResult& judgement, Language language) {
  return JudgementText(judgement, language).write();
}

}  // namespace daymark::stocktake
