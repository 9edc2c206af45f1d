// Prints a Basis as a sentence and as JSON.
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/base/time.h"
#include "daymark/evidence/basis.h"

namespace daymark::evidence {

namespace {

/// By Language.
using Phrase = std::array<std::string_view, 3>;

struct SourcePhrase {
  Source source;
  std::string_view name;
  Phrase words;
};

constexpr std::array<SourcePhrase, 6> source_phrases{
    {{Source::chip, "chip", {"the GPUs' own signatures", "加速卡自身的签名", "加速卡自身的簽章"}},
     {Source::log, "log", {"the public log", "公开日志", "公開日誌"}},
     {Source::host, "host", {"host software", "主机软件", "主機軟體"}},
     {Source::authority,
      "authority",
      {"the authority's records", "管理机构的记录", "管理機構的紀錄"}},
     {Source::third_party, "third_party", {"a person or organisation", "个人或机构", "個人或機構"}},
     {Source::unknown_signer,
      "unknown_signer",
      {"an unconfirmed signer", "未经确认的签名者", "未經確認的簽章者"}}}};

// The arguments are the topic, a count and the number of accelerators.
constexpr Phrase proved_lead{"{0} is proved for {1} of {2} GPUs",
                             "{0}：{2} 张加速卡中，{1} 张已证明",
                             "{0}：{2} 張加速卡中，{1} 張已證明"};
constexpr Phrase reported_lead{"{0} is only reported, not proved, for {1} of {2} GPUs",
                               "{0}：{2} 张加速卡中，{1} 张仅为单方声明，未经证明",
                               "{0}：{2} 張加速卡中，{1} 張僅為單方聲明，未經證明"};
constexpr Phrase nothing_lead{"{0} is shown for {1} of {2} GPUs",
                              "{0}：{2} 张加速卡中，{1} 张有证据支持",
                              "{0}：{2} 張加速卡中，{1} 張有證據支持"};
/// Indexed by Strength.
constexpr std::array<Phrase, 3> other_counts{
    {{"contradicted for {}", "{} 张与证据矛盾", "{} 張與證據矛盾"},
     {"not shown for {}", "{} 张未能证明", "{} 張未能證明"},
     {"only reported for {}", "{} 张仅为单方声明", "{} 張僅為單方聲明"}}};

constexpr Phrase no_evidence_phrase{" (no valid evidence)", "（无有效证据）", "（無有效證據）"};
constexpr Phrase sources_phrase{" (source: {}", "（来源：{}", "（來源：{}"};
constexpr Phrase level_phrase{"; weakest level: L{}", "；最低等级：L{}", "；最低等級：L{}"};
constexpr Phrase time_phrase{"; oldest evidence: {})", "；最早证据：{}）", "；最早證據：{}）"};
constexpr Phrase undated_phrase{"; undated)", "；无日期）", "；無日期）"};

template <class... Values>
std::string fill_phrase(const Phrase& phrase, Language language, const Values&... values) {
  return fmt::format(fmt::runtime(phrase.at(static_cast<std::size_t>(language))), values...);
}

/// Returns "a, b and c". In Chinese, `chinese_comma` separates all parts.
std::string join_phrases(const std::vector<std::string>& parts, Language language,
                         std::string_view chinese_comma) {
  std::string out;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const std::string_view english = i + 1 == parts.size() ? " and " : ", ";
    if (i > 0) out += language == Language::english ? english : chinese_comma;
    out += parts[i];
  }
  return out;
}

}  // namespace

std::string_view name_of(Strength strength) {
  constexpr std::array<std::string_view, 4> names{"contradicted", "not_shown", "reported",
                                                  "proved"};
  return names.at(static_cast<std::size_t>(strength));
}

std::string full_stop(Language language) {
  return language == Language::english ? "." : "。";
}

std::string minute_in_words(UnixMillis time) {
  std::string out = to_rfc3339(time).substr(0, 16);
  return out.replace(10, 1, " ") + " UTC";
}

std::string describe_source(const Basis& basis, Language language) {
  std::vector<std::string> sources;
  for (const SourcePhrase& one : source_phrases)
    if (basis.rests_on(one.source)) sources.push_back(fill_phrase(one.words, language));
  if (sources.empty()) return fill_phrase(no_evidence_phrase, language);
  std::string out = fill_phrase(sources_phrase, language, join_phrases(sources, language, "、"));
  if (basis.shown() > 0) {
    out += fill_phrase(level_phrase, language, static_cast<unsigned>(basis.level()));
  }
  if (basis.time().value == 0) return out + fill_phrase(undated_phrase, language);
  return out + fill_phrase(time_phrase, language, minute_in_words(basis.time()));
}

std::string describe(const Basis& basis, std::string_view topic, Language language) {
  using enum Strength;
  const Strength lead = basis.count(proved) > 0 ? proved : reported;
  const Phrase& shown_lead = lead == proved ? proved_lead : reported_lead;
  std::vector<std::string> parts{fill_phrase(basis.shown() > 0 ? shown_lead : nothing_lead,
                                             language, topic, basis.count(lead), basis.asked())};
  for (const Strength other : {reported, not_shown, contradicted}) {
    const bool is_implied = other == not_shown && basis.count(other) == basis.asked();
    if (other == lead || basis.count(other) == 0 || is_implied) continue;
    parts.push_back(fill_phrase(other_counts.at(static_cast<std::size_t>(other)), language,
                                basis.count(other)));
  }
  return join_phrases(parts, language, "，") + describe_source(basis, language);
}

nlohmann::ordered_json to_json(const Basis& basis) {
  using enum Strength;
  nlohmann::ordered_json out{{"strength", name_of(basis.strength())}, {"asked", basis.asked()}};
  for (const Strength one : {proved, reported, not_shown, contradicted})
    out[std::string(name_of(one))] = basis.count(one);
  out["sources"] = nlohmann::ordered_json::array();
  for (const SourcePhrase& one : source_phrases)
    if (basis.rests_on(one.source)) out["sources"].push_back(one.name);
  out["level"] = nullptr;
  out["as_of"] = nullptr;
  if (basis.shown() > 0) out["level"] = fmt::format("L{}", static_cast<unsigned>(basis.level()));
  if (basis.time().value != 0) out["as_of"] = to_rfc3339(basis.time());
  return out;
}

}  // namespace daymark::evidence
