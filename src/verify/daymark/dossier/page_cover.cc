// The cover page of a dossier: parties, conclusions, disclosures and a signature line.
#include <algorithm>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/time.h"
#include "daymark/dossier/page_internal.h"
#include "daymark/evidence/basis.h"
#include "daymark/report/chart.h"

namespace daymark::dossier::internal {

namespace {

using report::escape;
using report::Translated;

/// Annex A lists all serials.
constexpr std::size_t cover_serials_max = 8;

const Translated submitter_label{"Submitted by", "提交方", "提交方"};
const Translated recipient_label{"Submitted to", "接收方", "接收方"};
const Translated subject_label{"GPUs", "加速卡", "加速卡"};
const Translated as_of_label{"As of", "截至", "截至"};
const Translated age_form{"{}; evidence older than {} does not count", "{}；超过 {} 的证据不予计入",
                          "{}；超過 {} 的證據不予計入"};
const Translated named_form{"{}, named by the submitter: {}", "{} 张，由提交方指定：{}",
                            "{} 張，由提交方指定：{}"};
const Translated found_form{"{}, taken from the evidence: {}", "{} 张，取自所附文件：{}",
                            "{} 張，取自所附檔案：{}"};
const Translated annex_hint{", … (Annex A)", "……（见附件 A）", "……（見附件 A）"};
const Translated no_subject_text{"None is named.", "未指明。", "未指明。"};
const Translated conclusions_title{"Conclusions", "结论", "結論"};
const Translated conclusions_note{
    "These conclusions rate the evidence. Nobody checked whether the written answers are true.",
    "以上结论评价的是证据；书面答复是否属实未经核验。",
    "以上結論評價的是證據；書面答覆是否屬實未經核驗。"};
const Translated disclosure_title{"Disclosure", "披露事项", "揭露事項"};
const Translated vulnerabilities_title{"Known vulnerabilities", "已知漏洞", "已知漏洞"};
const std::array<Translated, 3> vulnerability_columns{
    {{"CVE", "CVE", "CVE"},
     {"Installed version", "已安装版本", "已安裝版本"},
     {"Fixed in", "修复版本", "修正版本"}}};
const Translated no_audit_text{
    "This dossier contains no recent audit of these hosts, so versions were not checked.",
    "本答复材料未附这些主机的近期审计，因此未核对版本。",
    "本答覆材料未附這些主機的近期稽核，因此未核對版本。"};
const Translated none_known_text{
    "The audited hosts report no version that is on Daymark's list of vulnerabilities. That list "
    "is "
    "not complete.",
    "受审计主机自报的版本均不在 Daymark 的漏洞清单中；该清单并不完整。",
    "受稽核主機自報的版本均不在 Daymark 的漏洞清單中；該清單並不完整。"};
const Translated seal_label{"Date, signature and seal of the submitter", "提交方签字、盖章及日期",
                            "提交方簽名、蓋章及日期"};

Translated subject_in_words(const Dossier& dossier) {
  const std::size_t count = dossier.serials.size();
  if (count == 0) return no_subject_text;
  const auto first = std::span(dossier.serials).first(std::min(count, cover_serials_max));
  Translated out = dossier.named.empty() ? found_form : named_form;
  for (std::size_t i = 0; i < out.size(); ++i) {
    out.at(i) = fmt::format(fmt::runtime(out.at(i)), count, fmt::join(first, ", "));
    if (count > first.size()) out.at(i) += annex_hint.at(i);
  }
  return out;
}

std::string parties_html(const Dossier& dossier) {
  const auto row = [](const Translated& label, const std::string& value) {
    return fmt::format("<dt>{}</dt><dd{}>{}</dd>", say(label),
                       value.empty() ? " class=\"blank\"" : "", value);
  };
  Translated time = age_form;
  for (std::string& text : time) {
    text = fmt::format(fmt::runtime(text), evidence::minute_in_words(dossier.as_of),
                       to_words(dossier.max_age));
  }
  return "<dl>" + row(submitter_label, escape(dossier.submitter)) +
         row(recipient_label, escape(dossier.recipient)) +
         row(subject_label, say(subject_in_words(dossier))) + row(as_of_label, say(time)) +
         "</dl>\n";
}

std::string conclusions_html(const Dossier& dossier) {
  std::string out =
      heading(conclusions_title) + "<p><b>" + say(summary_of(dossier)) + "</b></p><ol>";
  for (std::size_t i = 0; i < dossier.lines.size(); ++i) {
    out += fmt::format("<li><b>{}</b><br>{}</li>\n", say(dossier.form.clauses[i].text),
                       say(conclusion_of(dossier, i)));
  }
  return out + "</ol><p class=\"soft\">" + say(conclusions_note) + "</p>\n";
}

std::string vulnerabilities_html(const Dossier& dossier) {
  std::string rows;
  for (const KnownVulnerability& one : vulnerabilities_of(dossier)) {
    rows += fmt::format("<tr><td>{}</td><td>{} {}</td><td>{}</td></tr>\n",
                        escape(fmt::format("{}", fmt::join(one.ids, ", "))), escape(one.component),
                        escape(one.version), escape(one.fixed_in));
  }
  if (!rows.empty()) {
    return fmt::format(
        "{}<table "
        "class=\"cve\"><thead><tr><th>{}</th><th>{}</th><th>{}</th></tr></thead><tbody>{}</tbody></"
        "table>\n",
        heading(vulnerabilities_title), say(vulnerability_columns[0]),
        say(vulnerability_columns[1]), say(vulnerability_columns[2]), rows);
  }
  const auto asks = [](const Clause& clause) {
    return std::ranges::find(clause.proof, Proof::host) != clause.proof.end();
  };
  if (std::ranges::none_of(dossier.form.clauses, asks)) return {};
  const bool has_audit = std::ranges::any_of(dossier.exhibits, [](const Exhibit& exhibit) {
    return exhibit.kind == FileKind::host_audit && counts(exhibit);
  });
  return heading(vulnerabilities_title) + "<p>" + say(has_audit ? none_known_text : no_audit_text) +
         "</p>\n";
}

}  // namespace

std::string cover_html(const Dossier& dossier) {
  std::string disclosure;
  for (const Translated& text : disclosure_of(dossier))
    disclosure += "<p>" + say(text) + "</p>\n";
  if (!disclosure.empty()) disclosure.insert(0, heading(disclosure_title));
  return parties_html(dossier) + conclusions_html(dossier) + vulnerabilities_html(dossier) +
         disclosure + "<p class=\"seal\">" + say(seal_label) + "</p>\n";
}

}  // namespace daymark::dossier::internal
