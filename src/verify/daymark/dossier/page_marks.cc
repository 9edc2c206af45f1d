// State badges, their legend and the overview table.
#include <fmt/format.h>

#include "daymark/dossier/page_internal.h"
#include "daymark/report/chart.h"

namespace daymark::dossier::internal {

namespace {

using report::escape;
using report::Translated;

constexpr std::array<std::string_view, 3> span_tags{"en", "zh-Hans", "zh-Hant"};

/// Indexed by State. The symbols make a black-and-white print readable.
constexpr std::array<std::string_view, 5> state_marks{"✗", "✓", "○", "–", "?"};

const std::array<Translated, 5> state_meanings{
    {{"A signed statement contradicts it for at least one GPU.",
      "至少有一张加速卡存在相反的已签名陈述。", "至少有一張加速卡存在相反的已簽章陳述。"},
     {"Every GPU signed it in answer to a challenge, or the public log proves it.",
      "每张加速卡均在应答盘点请求时自行签名，或由公开日志证明。",
      "每張加速卡均在應答盤點請求時自行簽章，或由公開日誌證明。"},
     {"A host, its TPM or a person reports it. This is not proof.",
      "由主机、其 TPM 或个人声明，不构成证明。", "由主機、其 TPM 或個人聲明，不構成證明。"},
     {"There is no valid and recent evidence for at least one GPU. This is not an accusation.",
      "至少有一张加速卡缺少有效且近期的证据，这不构成指控。",
      "至少有一張加速卡缺少有效且近期的證據，這不構成指控。"},
     {"No test can observe it.", "超出任何测试所能观察的范围。", "超出任何測試所能觀察的範圍。"}}};

const std::array<Translated, 5> level_meanings{
    {{"reported without proof", "单方声明", "單方聲明"},
     {"signed by the host's software, so root on the host could forge it",
      "由主机软件签名，该主机的 root 可伪造", "由主機軟體簽章，該主機的 root 可偽造"},
     {"bound to a TPM of the host", "绑定到主机的 TPM", "綁定到主機的 TPM"},
     {"signed by the GPU itself", "由加速卡自身签名", "由加速卡自身簽章"},
     {"enforced in firmware or silicon", "由固件或硅片强制执行", "由韌體或矽片強制執行"}}};

const Translated marks_title{"What the marks mean", "标记的含义", "標記的含義"};
const Translated glance_title{"Overview", "概览", "概覽"};
const Translated levels_text{"The level shows what the evidence depends on:",
                             "等级说明证明的依据：", "級別說明證明的依據："};

/// One sentence that explains all evidence levels.
Translated levels_in_words() {
  constexpr std::array<std::string_view, 3> separators{"; ", "；", "；"};
  constexpr std::array<std::string_view, 3> stops{".", "。", "。"};
  Translated out = levels_text;
  for (std::size_t language = 0; language < out.size(); ++language) {
    for (std::size_t i = 0; i < level_meanings.size(); ++i) {
      out[language] += fmt::format("{}L{} {}", i == 0 ? " " : separators.at(language), i,
                                   level_meanings.at(i)[language]);
    }
    out[language] += stops.at(language);
  }
  return out;
}

}  // namespace

std::string mark_html(State state, const std::string& text) {
  return fmt::format("<span class=\"state {}\">{} {}</span>", name_of(state),
                     state_marks.at(static_cast<std::size_t>(state)), text);
}

std::string state_html(const Line& line, const Dossier& dossier) {
  const Translated extent = extent_of(line, dossier);
  return mark_html(line.state,
                   say(title_of(line.state)) + (extent[0].empty() ? "" : " " + say(extent)));
}

std::string say(const Translated& text) {
  if (text[0] == text[1] && text[0] == text[2]) return escape(text[0]);
  std::string out;
  for (std::size_t i = 0; i < span_tags.size(); ++i) {
    out +=
        fmt::format(R"(<span data-l="{0}" lang="{0}">{1}</span>)", span_tags[i], escape(text[i]));
  }
  return out;
}

std::string heading(const Translated& text) {
  return fmt::format("<h2>{}</h2>\n", say(text));
}

std::string legend_html() {
  using enum State;
  std::string out = heading(marks_title) + "<dl>";
  for (const State state : {proved, declared, missing, untestable, contradicted}) {
    out += fmt::format("<dt>{}</dt><dd>{}</dd>", mark_html(state, say(title_of(state))),
                       say(state_meanings.at(static_cast<std::size_t>(state))));
  }
  return out + fmt::format("</dl><p class=\"soft\">{}</p>\n", say(levels_in_words()));
}

std::string glance_html(const Dossier& dossier) {
  std::string out = heading(glance_title) + "<table class=\"glance\"><tbody>";
  for (std::size_t i = 0; i < dossier.lines.size(); ++i) {
    for (const Line& line : dossier.lines[i]) {
      const bool is_first = &line == &dossier.lines[i].front();
      out += fmt::format("<tr><td>{}</td><td>{}</td><td>{}</td></tr>\n",
                         is_first ? fmt::format("{}.", i + 1) : "", say(kind_of(line.proof).title),
                         state_html(line, dossier));
    }
  }
  return out + "</tbody></table>\n";
}

}  // namespace daymark::dossier::internal
