#include "daymark/node/installation/context.h"

#include "daymark/base/errors.h"
#include "daymark/base/json_internal.h"

namespace daymark::installation {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t shortest_beginning = 4;

}  // namespace

std::string print_context(const Context& context) {
  Json chips = Json::array();
  for (const ContextChip& chip : context.chips)
    chips.push_back({{"name", chip.name}, {"chip", chip.id}, {"governor", chip.governor}});
  Json out{{"authority", context.authority}, {"credential", context.credential},
           {"charter", context.charter},     {"fingerprint", context.fingerprint},
           {"trial", context.trial},         {"chips", chips}};
  if (!context.tls_pin.empty()) out["tls_pin"] = context.tls_pin;
  return out.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

Result<Context> parse_context(std::string_view json) {
  DAYMARK_TRY(const nlohmann::json document, internal::parse_json(json));
  Context out;
  DAYMARK_TRY(out.authority, internal::text_member(document, "authority"));
  DAYMARK_TRY(out.credential, internal::text_member(document, "credential"));
  DAYMARK_TRY(out.charter, internal::text_member(document, "charter"));
  DAYMARK_TRY(out.fingerprint, internal::text_member(document, "fingerprint"));
  DAYMARK_TRY(const auto* trial, internal::member(document, "trial"));
  if (!trial->is_boolean()) return fail(errc::json_malformed);
  out.trial = trial->get<bool>();
  DAYMARK_TRY(const auto* chips, internal::member(document, "chips"));
  if (!chips->is_array()) return fail(errc::json_malformed);
  for (const nlohmann::json& item : *chips) {
    ContextChip chip;
    DAYMARK_TRY(chip.name, internal::text_member(item, "name"));
    DAYMARK_TRY(chip.id, internal::text_member(item, "chip"));
    DAYMARK_TRY(chip.governor, internal::text_member(item, "governor"));
    out.chips.push_back(std::move(chip));
  }
  if (document.contains("tls_pin")) {
    DAYMARK_TRY(out.tls_pin, internal::text_member(document, "tls_pin"));
  }
  return out;
}

std::vector<ContextChip> chips_named(const Context& context, std::string_view text) {
  std::vector<ContextChip> out;
  for (const ContextChip& chip : context.chips) {
    if (chip.name == text) return {chip};
    if (text.size() >= shortest_beginning && chip.id.starts_with(text)) out.push_back(chip);
  }
  return out;
}

}  // namespace daymark::installation
