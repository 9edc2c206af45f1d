// Prints a Basis as a sentence and as JSON.
#include <vector>

#include <nlohmann/json.hpp>

#include "daymark/base/level_name.h"
#include "daymark/base/phrase.h"
#include "daymark/base/time.h"
#include "daymark/evidence/basis.h"

namespace daymark::evidence::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/evidence/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::evidence::phrase

namespace daymark::evidence {

namespace {

struct SourcePhrase {
  Source source;
  std::string_view name;
  Phrase words;
};

constexpr std::array<SourcePhrase, 8> source_phrases{
    {{Source::chip, "chip", phrase::gpus_own_signatures},
     {Source::erot, "erot", phrase::erot_signatures},
     {Source::bmc, "bmc", phrase::server_bmcs},
     {Source::log, "log", phrase::public_log},
     {Source::host, "host", phrase::host_software},
     {Source::authority, "authority", phrase::authority_records},
     {Source::third_party, "third_party", phrase::person_or_organisation},
     {Source::unknown_signer, "unknown_signer", phrase::unconfirmed_signer}}};

/// Indexed by Strength.
constexpr std::array<Phrase, 3> other_counts{
    {phrase::contradicted_for, phrase::not_shown_for, phrase::only_reported_for}};

/// Joins the parts as in "a, b and c".
std::string join_phrases(const std::vector<std::string>& parts, Language language,
                         const Phrase& separator, const Phrase& last_separator) {
  std::string out;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (i > 0) out += (i + 1 == parts.size() ? last_separator : separator).in(language);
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
  return phrase::full_stop.format(language);
}

std::string minute_in_words(UnixMillis time) {
  std::string out = to_rfc3339(time).substr(0, 16);
  return out.replace(10, 1, " ") + " UTC";
}

std::string describe_source(const Basis& basis, Language language) {
  std::vector<std::string> sources;
  for (const SourcePhrase& one : source_phrases)
    if (basis.rests_on(one.source)) sources.push_back(one.words.format(language));
  if (sources.empty()) return phrase::no_evidence.format(language);
  std::string out = phrase::sources.format(
      language,
      join_phrases(sources, language, phrase::item_separator, phrase::last_item_separator));
  if (basis.shown() > 0) {
    out += phrase::weakest_level.format(language, static_cast<unsigned>(basis.level()));
  }
  if (basis.time().value == 0) return out + phrase::undated.format(language);
  return out + phrase::oldest_evidence.format(language, minute_in_words(basis.time()));
}

std::string describe(const Basis& basis, std::string_view topic, Language language) {
  using enum Strength;
  const Strength lead = basis.count(proved) > 0 ? proved : reported;
  const Phrase& shown_lead = lead == proved ? phrase::proved_lead : phrase::reported_lead;
  std::vector<std::string> parts{(basis.shown() > 0 ? shown_lead : phrase::nothing_lead)
                                     .format(language, topic, basis.count(lead), basis.asked())};
  for (const Strength other : {reported, not_shown, contradicted}) {
    const std::size_t count = basis.count(other) - (other == not_shown ? basis.differing() : 0);
    const bool is_implied = other == not_shown && count == basis.asked();
    if (other == lead || count == 0 || is_implied) continue;
    parts.push_back(other_counts.at(static_cast<std::size_t>(other)).format(language, count));
  }
  if (basis.differing() > 0)
    parts.push_back(phrase::differs_for.format(language, basis.differing()));
  return join_phrases(parts, language, phrase::clause_separator, phrase::last_clause_separator) +
         describe_source(basis, language);
}

nlohmann::ordered_json to_json(const Basis& basis) {
  using enum Strength;
  nlohmann::ordered_json out{{"strength", name_of(basis.strength())}, {"asked", basis.asked()}};
  for (const Strength one : {proved, reported, not_shown, contradicted})
    out[std::string(name_of(one))] = basis.count(one);
  out["differs"] = basis.differing();
  out["sources"] = nlohmann::ordered_json::array();
  for (const SourcePhrase& one : source_phrases)
    if (basis.rests_on(one.source)) out["sources"].push_back(one.name);
  out["level"] = nullptr;
  out["as_of"] = nullptr;
  if (basis.shown() > 0) out["level"] = level_name(basis.level());
  if (basis.time().value != 0) out["as_of"] = to_rfc3339(basis.time());
  return out;
}

}  // namespace daymark::evidence
