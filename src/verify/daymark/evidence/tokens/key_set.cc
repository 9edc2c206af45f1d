#include <algorithm>

#include "daymark/base/input/utf16.h"
#include "daymark/base/json.h"
#include "daymark/evidence/tokens/key_choice.h"

namespace daymark::evidence {

namespace {

/// RFC 7517 §4.2 and §4.3.
bool jwk_may_verify(const nlohmann::json& jwk) {
  if (jwk.contains("use") && jwk["use"] != "sig") return false;
  return !jwk.contains("key_ops") ||
         std::ranges::any_of(jwk["key_ops"], [](const auto& one) { return one == "verify"; });
}

bool jwk_has_supported_curve(const nlohmann::json& jwk) {
  const std::string curve = text_field(jwk, "crv");
  return curve == "P-256" || curve == "P-384" || curve == "P-521" || curve == "Ed25519";
}

}  // namespace

std::optional<KeySet> parse_key_set(std::string_view text) {
  if (text.starts_with(utf8_byte_order_mark)) text.remove_prefix(utf8_byte_order_mark.size());
  const std::optional<std::endian> order = utf16_byte_order(text);
  const Result<nlohmann::json> set =
      parse_json(order ? from_utf16(text.substr(2), *order) : std::string(text));
  if (!set || !set->contains("keys") || !set->at("keys").is_array()) return std::nullopt;
  KeySet out;
  for (const nlohmann::json& jwk : set->at("keys")) {
    KeySetEntry& entry = out.emplace_back(text_field(jwk, "kid"));
    entry.is_for_signatures = jwk_may_verify(jwk);
    if (const auto key = VerifyingKey::from_jwk(print_json(jwk))) entry.key = *key;
    entry.is_damaged = !entry.key && entry.is_for_signatures && jwk_has_supported_curve(jwk);
  }
  return out;
}

}  // namespace daymark::evidence
