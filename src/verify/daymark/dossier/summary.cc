#include "daymark/dossier/summary.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/time.h"
#include "daymark/evidence/basis.h"

namespace daymark::dossier {

namespace {

using evidence::Basis;
using report::Translated;

const std::array<Translated, 5> state_titles{{{"contradicted", "有矛盾", "有矛盾"},
                                              {"proved", "已证明", "已證明"},
                                              {"reported", "单方声明", "單方聲明"},
                                              {"not shown", "未能证明", "未能證明"},
                                              {"no test can show it", "无法验证", "無法驗證"}}};

const Translated summary_form{
    "For {0} GPU{9} as of {1}, {2} of {3} checks are proved, {4} only reported, {5} not shown, {6} "
    "contradicted and {7} beyond any test{8}.",
    "截至 {1}，就 {0} 张加速卡而言，{3} 项核验中 {2} 项已证明，{4} 项仅为单方声明，{5} "
    "项未能证明，{6} "
    "项有矛盾，{7} 项无法验证{8}。",
    "截至 {1}，就 {0} 張加速卡而言，{3} 項核驗中 {2} 項已證明，{4} 項僅為單方聲明，{5} "
    "項未能證明，{6} "
    "項有矛盾，{7} 項無法驗證{8}。"};
const Translated adverse_form{" Files that are invalid or contradict an answer: {}.",
                              "无效或与答复相矛盾的文件：{} 份。",
                              "無效或與答覆相矛盾的檔案：{} 份。"};
/// Indexed by evidence::Strength.
const std::array<Translated, 4> conclusion_forms{
    {{"Signed evidence contradicts a check{}", "{}有核验项与已签名的证据相矛盾",
      "{}有核驗項與已簽章的證據相矛盾"},
     {"The evidence is incomplete{}", "{}证据不完整", "{}證據不完整"},
     {"The evidence is only reported, not proved{}", "{}证据仅为声明而未经证明",
      "{}證據僅為聲明而未經證明"},
     {"Every check that can be tested is proved{}", "{}可验证的核验项均已证明",
      "{}可驗證的核驗項均已證明"}}};
const Translated share_form{" for {0} of {1} GPUs", "{0}/{1} 张加速卡：", "{0}/{1} 張加速卡："};
const Translated no_test_form{"No evidence can answer this", "任何证据都无法回答此问题",
                              "任何證據都無法回答此問題"};
const Translated lines_form{"{}: {}", "{}：{}", "{}：{}"};
const Translated with_lines_form{"{} ({}).", "{}（{}）。", "{}（{}）。"};
const Translated count_form{"for {} of {}", "{}/{}", "{}/{}"};
const Translated no_charter_text{
    "This dossier contains no recent bundle of these GPUs, so it does not show whether Daymark "
    "governs them, or who the parties are.",
    "本答复材料未附这些加速卡的近期证据包，因此未说明它们是否受 Daymark 治理，也未说明各方是谁。",
    "本答覆材料未附這些加速卡的近期證據包，因此未說明它們是否受 Daymark 治理，也未說明各方是誰。"};

template <class Say>
Translated in_each_language(const Say& say) {
  return {say(0), say(1), say(2)};
}

/// For example, "not shown: a stocktake, monthly usage".
std::string lines_in_state(const std::vector<Line>& lines, State state, std::size_t language) {
  std::string titles;
  for (const Line& line : lines) {
    if (line.state != state) continue;
    std::string title = kind_of(line.proof).title.at(language);
    if (language == 0) title.front() = static_cast<char>(title.front() - 'A' + 'a');
    const char* const comma = language == 0 ? ", " : "、";
    titles += (titles.empty() ? "" : comma) + title;
  }
  if (titles.empty()) return titles;
  return fmt::format(fmt::runtime(lines_form.at(language)), title_of(state).at(language), titles);
}

std::string verdict_in_words(const Dossier& dossier, const Basis& basis, std::size_t language) {
  if (basis.asked() == 0) return no_test_form.at(language);
  const evidence::Strength weakest = basis.strength();
  const std::string share =
      fmt::format(fmt::runtime(share_form.at(language)), basis.count(weakest), basis.asked());
  const Translated& form = conclusion_forms.at(static_cast<std::size_t>(weakest));
  return fmt::format(fmt::runtime(form.at(language)), dossier.serials.empty() ? "" : share);
}

}  // namespace

const Translated& title_of(State state) {
  return state_titles.at(static_cast<std::size_t>(state));
}

bool counts(const Exhibit& exhibit) {
  const auto says_something = [](const Support& one) {
    return one.basis->strength() != evidence::Strength::not_shown;
  };
  return std::ranges::any_of(exhibit.findings, [&](const Finding& one) {
    return std::ranges::any_of(one.supports, says_something);
  });
}

Translated summary_of(const Dossier& dossier) {
  using enum State;
  Basis all;
  std::size_t checks = 0;
  for (const std::vector<Line>& lines : dossier.lines) {
    checks += lines.size();
    for (const Line& line : lines)
      all += line.basis ? *line.basis : Basis();
  }
  const std::size_t adverse = adverse_files(dossier);
  return in_each_language([&](std::size_t language) {
    const std::string out = fmt::format(
        fmt::runtime(summary_form.at(language)), dossier.serials.size(),
        evidence::minute_in_words(dossier.as_of), count_of(dossier, proved), checks,
        count_of(dossier, declared), count_of(dossier, missing), count_of(dossier, contradicted),
        count_of(dossier, untestable), describe_source(all, static_cast<Language>(language)),
        dossier.serials.size() == 1 ? "" : "s");
    return adverse == 0 ? out : out + fmt::format(fmt::runtime(adverse_form.at(language)), adverse);
  });
}

Translated conclusion_of(const Dossier& dossier, std::size_t clause) {
  if (clause >= dossier.conclusions.size()) return {};
  const Basis& basis = *dossier.conclusions[clause];
  const std::vector<Line>& lines = dossier.lines[clause];
  return in_each_language([&](std::size_t language) {
    using enum State;
    std::vector<std::string> parts;
    for (const State state : {contradicted, proved, declared, missing, untestable})
      parts.push_back(lines_in_state(lines, state, language));
    std::erase(parts, "");
    return fmt::format(fmt::runtime(with_lines_form.at(language)),
                       verdict_in_words(dossier, basis, language),
                       fmt::join(parts, language == 0 ? "; " : "；"));
  });
}

Translated extent_of(const Line& line, const Dossier& dossier) {
  if (!line.basis || dossier.serials.empty()) return {};
  const Basis& basis = *line.basis;
  const bool is_against = line.state == State::contradicted;
  std::string rest;
  if (basis.shown() > 0 && !is_against)
    rest = fmt::format(", L{}", static_cast<unsigned>(basis.level()));
  if (basis.time().value != 0) rest += ", " + to_rfc3339(basis.time()).substr(0, 10);
  // Count the GPUs that are in the line's state.
  return in_each_language([&](std::size_t language) {
    const std::size_t count =
        line.state == State::declared ? basis.shown() : basis.count(basis.strength());
    return fmt::format(fmt::runtime(count_form.at(language)), count, basis.asked()) +
           (line.state == State::missing ? "" : rest);
  });
}

std::vector<Translated> disclosure_of(const Dossier& dossier) {
  if (dossier.form.disclosure[0].empty()) return {};
  std::set<Translated> powers;
  for (const Exhibit& exhibit : dossier.exhibits)
    if (!exhibit.powers[0].empty() && counts(exhibit)) powers.insert(exhibit.powers);
  if (powers.empty()) powers.insert(no_charter_text);
  std::vector<Translated> out{dossier.form.disclosure};
  out.insert(out.end(), powers.begin(), powers.end());
  return out;
}

std::vector<KnownVulnerability> vulnerabilities_of(const Dossier& dossier) {
  std::set<KnownVulnerability> out;
  for (const Exhibit& exhibit : dossier.exhibits)
    if (counts(exhibit)) out.insert(exhibit.vulnerabilities.begin(), exhibit.vulnerabilities.end());
  return {out.begin(), out.end()};
}

std::size_t adverse_files(const Dossier& dossier) {
  return static_cast<std::size_t>(
      std::ranges::count_if(dossier.exhibits, [](const Exhibit& exhibit) {
        return std::ranges::find(exhibit.findings, Bearing::denies, &Finding::bearing) !=
               exhibit.findings.end();
      }));
}

std::set<Errc> unasked_remarks(const Dossier& dossier, const Exhibit& exhibit) {
  std::set<Errc> out;
  for (const Finding& finding : exhibit.findings) {
    const auto asks = [&](const Clause& clause) {
      return std::ranges::find(clause.proof, finding.proof) != clause.proof.end();
    };
    const bool matters = finding.bearing == Bearing::denies || !counts(exhibit);
    if (matters && std::ranges::none_of(dossier.form.clauses, asks)) out.insert(finding.reason);
  }
  return out;
}

}  // namespace daymark::dossier
