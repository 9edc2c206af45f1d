#include "daymark/inventory/stocktake/page.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/page_style_internal.h"
#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/totals.h"
#include "daymark/inventory/stocktake/working_paper.h"
#include "daymark/report/chart.h"

namespace daymark::stocktake {

namespace {

using report::escape;
using report::Translated;

constexpr std::array<std::string_view, 3> page_tags{"en", "zh-Hans", "zh-Hant"};

const Translated page_title{"Stocktake", "盘点", "盤點"};
const Translated nothing_text{"Nothing needs attention.", "没有需要关注的内容。",
                              "沒有需要關注的內容。"};
const Translated attention_title{"Needs attention", "需要关注", "需要關注"};
const Translated hosts_title{"The hosts' answers", "各主机的应答", "各主機的應答"};
const Translated limits_title{"What this can't show", "以上不能证明的内容", "以上不能證明的內容"};
const Translated levels_title{"Levels", "等级", "等級"};
const Translated asked_title{"Challenges", "盘点请求", "盤點請求"};
const Translated serials_column{"Serials", "序列号", "序號"};
const Translated model_column{"Model", "型号", "型號"};
const Translated hall_column{"Site", "机房", "機房"};
const Translated host_column{"Host", "主机", "主機"};
const Translated level_column{"Level", "等级", "等級"};
const Translated why_column{"Why", "原因", "原因"};
const Translated count_column{"Count", "数量", "數量"};
const Translated host_level_column{"Level of the host", "主机等级", "主機等級"};
const Translated km_column{"From the site", "距机房", "距機房"};
const Translated time_column{"Seen by a beacon", "信标记录时间", "信標記錄時間"};
const Translated file_column{"File", "文件", "檔案"};
const Translated title_column{"Stocktake", "盘点", "盤點"};
const Translated window_column{"Window", "时间窗口", "時間窗口"};
const Translated expected_column{"On the list", "清单数量", "清單數量"};
const Translated digest_column{"Challenge", "盘点请求", "盤點請求"};
const Translated listed_as_text{"listed as {}", "清单所列：{}", "清單所列：{}"};
const Translated as_of_text{"Certificates were verified as of {}.", "证书的有效性按 {} 核验。",
                            "憑證的有效性按 {} 核驗。"};

/// What each evidence level depends on, from L0 to L3. A stocktake never reaches L4.
const std::array<Translated, 4> level_words{
    {{"L0: reported without proof", "L0：单方声明", "L0：單方聲明"},
     {"L1: signed by a key that the auditor does not know and that anyone who controls the host "
      "can use",
      "L1：由审计方未知的密钥签名，控制主机者均可使用",
      "L1：由稽核方未知的金鑰簽章，控制主機者均可使用"},
     {"L2: signed by a TPM that the auditor knows; the GPU itself signed nothing",
      "L2：由审计方已知的 TPM 签名；加速卡本身未签名",
      "L2：由稽核方已知的 TPM 簽章；加速卡本身未簽章"},
     {"L3: signed by the GPU itself, with a key that its maker certified",
      "L3：由加速卡本身以制造商认证的密钥签名", "L3：由加速卡本身以製造商認證的金鑰簽章"}}};

std::string level_name(Level level) {
  return fmt::format("L{}", static_cast<unsigned>(level));
}

/// The listed model is hidden if one name contains the other, as with "H20" and "NVIDIA H20",
/// unless the result reports a model mismatch.
bool shows_listed_model(const GpuResult& one) {
  const std::string stated = normal_serial(one.model);
  const std::string listed = normal_serial(one.listed_model);
  const bool is_alike = !stated.empty() && (stated.contains(listed) || listed.contains(stated));
  return !is_alike || one.reason.code == errc::stocktake_stated_model;
}

class PageWriter {
 public:
  PageWriter(const StocktakeResult& judgement, const WorkingPaper& paper, Language language)
      : judgement_(judgement), paper_(paper), language_(language) {}

  [[nodiscard]] std::string write() const {
    const std::string name = escape(judgement_.title);
    const std::string title = say(page_title) + (name.empty() ? "" : std::string(colon()) + name);
    return fmt::format(
               "<!doctype html>\n<html lang=\"{}\"><head><meta charset=\"utf-8\"><meta "
               "name=\"viewport\" content=\"width=device-width,initial-scale=1\"><title>{}</title>"
               "{}</head>\n<body><main>\n<h1>{}</h1>\n{}<p class=\"lead\"><b>{}</b></p>\n",
               page_tags.at(static_cast<std::size_t>(language_)), title, internal::page_style,
               title, internal::parties_html(judgement_, paper_, language_),
               escape(summary_of(judgement_, language_))) +
           alarm() + internal::totals_html(judgement_, language_) + counts() + attention() +
           internal::sample_html(judgement_, paper_.sample, language_) + limits() +
           internal::signatures_html(paper_, language_) + proved() + hosts() + levels() + asked() +
           "</main></body></html>\n";
  }

 private:
  [[nodiscard]] const std::string& say(const Translated& text) const {
    return text.at(static_cast<std::size_t>(language_));
  }

  [[nodiscard]] std::string_view colon() const {
    return language_ == Language::english ? ": " : "：";
  }

  [[nodiscard]] std::string heading(const Translated& text) const {
    return "<h2>" + say(text) + "</h2>\n";
  }

  [[nodiscard]] std::string alarm() const {
    if (!judgement_.rehearsal) return {};
    return "<p class=\"alarm\">" + rehearsal_words(judgement_, language_) + "</p>\n";
  }

  [[nodiscard]] std::string counts() const {
    std::string out = "<div class=\"counts\">";
    const auto add = [&](GpuStatus standing) {
      const std::size_t count = total_of(judgement_, standing);
      out += fmt::format("<div class=\"{}{}\"><b>{}</b>{}</div>", name_of(standing),
                         count == 0 ? " none" : "", count, title_of(standing, language_));
    };
    add(GpuStatus::present);
    for (const GpuStatus standing : attention_order) {
      if (standing != GpuStatus::present) add(standing);
    }
    return out + "</div>\n";
  }

  [[nodiscard]] std::string attention() const {
    std::string out;
    for (const GpuStatus standing : attention_order) {
      if (standing == GpuStatus::present || count_of(judgement_, standing) == 0) continue;
      out +=
          fmt::format("<h3 class=\"{}\"><i></i>{}</h3>\n<p class=\"lead\">{}</p>\n",
                      name_of(standing), counted_title(standing), meaning_of(standing, language_));
      out += accelerators(standing);
    }
    if (is_complete(judgement_)) out = "<p class=\"lead\">" + say(nothing_text) + "</p>\n";
    return heading(attention_title) + out + refused_answers();
  }

  [[nodiscard]] std::string refused_answers() const {
    std::string out;
    for (const HostResult& host : judgement_.hosts) {
      if (!host.refused) continue;
      out += fmt::format("<li>{}{}{}</li>\n", escape(host.file), colon(),
                         escape(reason_words(host.reason, {}, language_)));
    }
    return out.empty() ? out : "<ul>" + out + "</ul>\n";
  }

  /// For example, "Missing: 2 (and 14 more that match no row of the list)".
  [[nodiscard]] std::string counted_title(GpuStatus standing) const {
    return fmt::format("{}{}{}{}", title_of(standing, language_), colon(),
                       total_of(judgement_, standing),
                       extra_words(judgement_, standing, language_));
  }

  [[nodiscard]] std::string proved() const {
    if (count_of(judgement_, GpuStatus::present) == 0) return {};
    return "<h2>" + counted_title(GpuStatus::present) + "</h2>\n" +
           accelerators(GpuStatus::present);
  }

  /// The reported value, followed by the value in the inventory list if that differs.
  [[nodiscard]] std::string beside_listed(const std::string& stated,
                                          const std::string& listed) const {
    if (listed.empty() || normal_serial(listed) == normal_serial(stated)) return escape(stated);
    return escape(stated) + (stated.empty() ? "" : "<br>") +
           fmt::format(fmt::runtime(say(listed_as_text)), escape(listed));
  }

  [[nodiscard]] std::string table(const std::vector<const Translated*>& columns,
                                  const std::string& rows) const {
    std::string head;
    for (const Translated* const column : columns)
      head += "<th>" + say(*column) + "</th>";
    return "<div class=\"table\"><table><thead><tr>" + head + "</tr></thead>\n<tbody>" + rows +
           "</tbody></table></div>\n";
  }

  /// One row for each group of GPUs with the same host and result. Proved GPUs need no reason
  /// column.
  [[nodiscard]] std::string accelerators(GpuStatus standing) const {
    const bool has_reason = standing != GpuStatus::present;
    std::string rows;
    for (const GpuGroup& group : groups_of(judgement_, standing)) {
      const GpuResult& one = *group.first;
      std::string serials;
      for (std::size_t i = 0; i < group.serials.size(); ++i) {
        if (i > 0 && group.serials[i] == group.serials[i - 1]) continue;
        serials += (i == 0 ? "" : ", ") + escape(group.serials[i]);
      }
      rows += fmt::format(
          "<tr><td class=\"n\">{}</td><td>{}</td><td class=\"m\">{}</td><td>{}</td><td>{}</td>",
          group.serials.size(), serials,
          beside_listed(one.model, shows_listed_model(one) ? one.listed_model : ""),
          beside_listed(one.hall, one.listed_hall), escape(one.host));
      rows += "<td>" + (standing == GpuStatus::missing ? "" : level_name(one.level)) + "</td>";
      if (has_reason) rows += why_cell(one.reason, one.words);
      rows += "</tr>\n";
    }
    std::vector<const Translated*> columns{&count_column, &serials_column, &model_column,
                                           &hall_column,  &host_column,    &level_column};
    if (has_reason) columns.push_back(&why_column);
    return table(columns, rows);
  }

  [[nodiscard]] std::string why_cell(const Error& reason, const std::string& words) const {
    return "<td class=\"why\">" + escape(reason_words(reason, words, language_)) + "</td>";
  }

  [[nodiscard]] std::string hosts() const {
    if (judgement_.hosts.empty()) return {};
    std::string rows;
    for (const HostResult& one : judgement_.hosts) {
      rows += fmt::format(
          "<tr><td>{}</td><td>{}</td><td class=\"n\">{}</td><td>{}</td><td class=\"k\">{}</td>"
          "<td class=\"k\">{}</td><td>{}</td>",
          escape(one.hall), escape(one.host), one.accelerators, level_name(one.level),
          one.km_most ? fmt::format("≤ {:.0f} km", *one.km_most) : "",
          one.time ? to_rfc3339(*one.time) : "", escape(one.file));
      // Show a reason only for rejected or repeated answers, or a problem with the TPM certificate.
      const bool is_told = one.refused || one.reason.code == errc::stocktake_again;
      const Error told = is_told ? one.reason : Error{one.tpm_certificate, no_field, 0};
      rows += (told.code == Errc{} ? "<td></td>" : why_cell(told, {})) + "</tr>\n";
    }
    return heading(hosts_title) +
           table({&hall_column, &host_column, &count_column, &host_level_column, &km_column,
                  &time_column, &file_column, &why_column},
                 rows);
  }

  [[nodiscard]] std::string limits() const {
    std::string out = heading(limits_title) + "<ul>";
    for (const std::string& limit : limits_of(judgement_, language_))
      out += "<li>" + escape(limit) + "</li>\n";
    return out + "</ul>\n";
  }

  [[nodiscard]] std::string levels() const {
    std::string out = heading(levels_title) + "<ul>";
    for (const Translated& level : level_words)
      out += "<li>" + say(level) + "</li>\n";
    return out + "</ul>\n";
  }

  [[nodiscard]] std::string asked() const {
    std::string rows;
    for (const ChallengeSummary& one : judgement_.challenges) {
      rows += fmt::format(
          "<tr><td>{}</td><td class=\"k\">{}<br>{}</td><td class=\"n\">{}</td>"
          "<td class=\"b\">{}</td></tr>\n",
          escape(one.title), to_rfc3339(one.from), to_rfc3339(one.until), one.expected,
          to_hex(one.digest));
    }
    const std::string as_of =
        fmt::format(fmt::runtime(say(as_of_text)), to_rfc3339(judgement_.as_of));
    return heading(asked_title) +
           table({&title_column, &window_column, &expected_column, &digest_column}, rows) +
           "<p class=\"lead\">" + as_of + "</p>\n";
  }

  const StocktakeResult& judgement_;
  const WorkingPaper& paper_;
  Language language_;
};

}  // namespace

std::string render_page(const StocktakeResult& judgement, Language language) {
  return render_page(judgement, WorkingPaper{}, language);
}

std::string render_page(const StocktakeResult& judgement, const WorkingPaper& paper,
                        Language language) {
  return PageWriter(judgement, paper, language).write();
}

}  // namespace daymark::stocktake
