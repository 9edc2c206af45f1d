#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/level_name.h"
#include "daymark/base/phrase.h"
#include "daymark/base/time.h"
#include "daymark/bundle/history.h"
#include "daymark/bundle/verify.h"

namespace daymark::bundle::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/bundle/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::bundle::phrase

namespace daymark::bundle {

namespace {

using Json = nlohmann::ordered_json;

evidence::Strength strength_of(const Statement& statement, const BundleVerdict& verdict) {
  const bool counts = statement.basis && verdict.result != BundleResult::refused;
  return counts ? statement.basis->strength() : evidence::Strength::not_shown;
}

Json statement_json(const Statement& statement, const BundleVerdict& verdict) {
  const bool dated = statement.as_of.value != 0;
  return {{"text", statement.text},
          {"level", level_name(statement.level)},
          {"as_of", dated ? Json(to_rfc3339(statement.as_of)) : Json(nullptr)},
          {"forgeable", statement.forgeable},
          {"strength", name_of(strength_of(statement, verdict))}};
}

/// The first sentence of the output. For a rejected bundle it is the reason.
std::string summary_of(const BundleVerdict& verdict, Language language) {
  const evidence::Basis history = history_of(verdict);
  if (history.shown() == 0) return std::string(sentence(verdict.reason, language));
  const bool is_public = publication_of(verdict).strength() == evidence::Strength::proved;
  return (is_public ? phrase::history_proved : phrase::history_reported)
      .format(language, verdict.chip, describe_source(history, language));
}

}  // namespace

std::string_view name_of(BundleResult result) {
  switch (result) {
    case BundleResult::verified: return "verified";
    case BundleResult::consistent: return "consistent";
    case BundleResult::refused: break;
  }
  return "refused";
}

std::string to_text(const BundleVerdict& verdict, Language language) {
  const std::string part = verdict.part.empty() ? "" : fmt::format(" [{}]", verdict.part);
  std::string out =
      fmt::format("{}{}: {}\n", name_of(verdict.result), part, summary_of(verdict, language));
  if (history_of(verdict).shown() > 0)
    out += fmt::format("{}\n", sentence(verdict.reason, language));
  if (verdict.charter != Digest{}) out += fmt::format("charter {}\n", to_hex(verdict.charter));
  if (verdict.metering_only) {
    out +=
        "This fleet only meters. One organisation holds all of its keys, so the bundle is "
        "self-reported.\n";
  } else if (verdict.trial) {
    out +=
        "This is a trial charter. One person may hold all of its keys, so the bundle proves "
        "nothing to third parties.\n";
  }
  for (const Statement& statement : verdict.statements) {
    out += fmt::format("  {} {}{}{}\n", level_name(statement.level), statement.text,
                       statement.as_of.value != 0 ? ", as of " + to_rfc3339(statement.as_of) : "",
                       statement.forgeable ? " (root on the host could forge this)" : "");
  }
  return out;
}

std::string to_json(const BundleVerdict& verdict, Language language) {
  Json statements = Json::array();
  for (const Statement& statement : verdict.statements)
    statements.push_back(statement_json(statement, verdict));
  return print_json(Json{{"verdict", name_of(verdict.result)},
                         {"reason", error_json(verdict.reason, language)},
                         {"part", verdict.part.empty() ? Json(nullptr) : Json(verdict.part)},
                         {"charter", to_hex(verdict.charter)},
                         {"trial", verdict.trial && !verdict.metering_only},
                         {"metering_only", verdict.metering_only},
                         {"chip", verdict.chip.empty() ? Json(nullptr) : Json(verdict.chip)},
                         {"summary", summary_of(verdict, language)},
                         {"basis", to_json(history_of(verdict))},
                         {"statements", statements}},
                    2) +
         "\n";
}

}  // namespace daymark::bundle
