#include "daymark/evidence/tokens/key_choice.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/tokens/cose_message.h"
#include "daymark/evidence/tokens/jwt.h"
#include "daymark/evidence/tokens/nras_internal.h"
#include "daymark/evidence/tokens/token_text_internal.h"

namespace daymark::evidence {

namespace {

/// What the unverified header of a signature says about its key.
struct KeyHint {
  std::string id;
  std::string algorithm;
};

/// The JWT in a file, which for an NRAS answer is the overall result.
std::string jwt_text_in(ByteView content) {
  const std::string_view text = trimmed_text(content);
  if (!is_nras_answer(text)) return one_line(text);
  const Result<NrasAnswer> answer = read_nras_answer(text);
  return answer ? answer->result : std::string();
}

std::vector<KeyHint> key_hints_in(const Result<Jwt>& jwt, const Result<CoseMessage>& cose) {
  std::vector<KeyHint> out;
  if (jwt) {
    const nlohmann::json header = parse_json(jwt->header).value_or(nullptr);
    out.push_back({text_field(header, "kid"), text_field(header, "alg")});
  }
  if (!cose) return out;
  for (const CoseSignature& signature : cose->signatures) {
    // A binary key ID cannot be written in a JWK, so it selects nothing.
    const std::string_view id = daymark::text_of(signature.key_id.value_or(ByteView()));
    out.push_back(
        {std::string(is_printable_ascii(id) ? id : ""), std::string(name_of(signature.algorithm))});
  }
  return out;
}

/// Keys without an ID are candidates if no key has the token's ID. A key for another purpose is a
/// candidate only if the token names it, because a single key is accepted whatever its purpose.
void add_fitting_keys(const KeySet& keys, const KeyHint& hint, std::vector<VerifyingKey>& out) {
  const bool is_listed = std::ranges::find(keys, hint.id, &KeySetEntry::id) != keys.end();
  for (const KeySetEntry& entry : keys) {
    const bool id_fits = hint.id.empty() || (is_listed ? entry.id == hint.id : entry.id.empty());
    const bool may_sign = entry.is_for_signatures || (!hint.id.empty() && entry.id == hint.id);
    if (id_fits && may_sign && entry.key && is_named(entry.key->algorithm(), hint.algorithm)) {
      out.push_back(*entry.key);
    }
  }
}

/// A governor derives its key ID from the key itself, whatever the set calls that key.
bool is_named_by_governor(const VerifyingKey& key, const CoseMessage& message) {
  if (key.kind() != KeyKind::ed25519) return false;
  crypto::PublicKey raw;
  raw.bytes = array_of<sizeof raw.bytes>(key.spki().last(sizeof raw.bytes));
  const KeyId id = crypto::key_id(raw);
  return std::ranges::any_of(message.signatures, [&](const CoseSignature& signature) {
    return signature.key_id && equal(*signature.key_id, id.bytes);
  });
}

std::string key_hint_text(std::string_view id, std::string_view algorithm) {
  constexpr std::size_t shown_bytes = 80;
  const std::string_view name = utf8_prefix(algorithm, shown_bytes);
  if (id.empty()) return sanitise(fmt::format("{} without a kid", name));
  return sanitise(fmt::format("{} with kid \"{}\"", name, utf8_prefix(id, shown_bytes)));
}

std::string key_entry_text(const KeySetEntry& entry) {
  if (!entry.is_for_signatures) return key_hint_text(entry.id, "a key that is not for signatures");
  if (entry.key) return key_hint_text(entry.id, name_of(entry.key->algorithm()));
  return key_hint_text(entry.id, entry.is_damaged ? "a damaged key" : "an unsupported key");
}

std::unexpected<Failure> no_key_fits(const KeySet& keys, std::span<const KeyHint> hints) {
  constexpr std::size_t shown_max = 8;
  std::vector<std::string> listed;
  for (const KeySetEntry& entry : std::span(keys).first(std::min(keys.size(), shown_max)))
    listed.push_back(key_entry_text(entry));
  if (keys.size() > shown_max) listed.push_back(fmt::format("{} more", keys.size() - shown_max));
  if (keys.empty()) listed.emplace_back("no keys");
  const std::string needed =
      hints.empty() ? ""
                    : "the token needs " + key_hint_text(hints[0].id, hints[0].algorithm) + "; ";
  return refuse(errc::key_set_no_fit, "",
                fmt::format("{}the set has {}", needed, fmt::join(listed, ", ")));
}

}  // namespace

Outcome<VerifyingKey> choose_key(const KeySet& keys, ByteView content) {
  const std::string token = jwt_text_in(content);
  const Result<Jwt> jwt = parse_jwt(token);
  const Result<CoseMessage> cose = parse_cose(content, Untagged::allowed);
  const std::vector<KeyHint> hints = key_hints_in(jwt, cose);
  std::vector<VerifyingKey> fitting;
  for (const KeyHint& hint : hints)
    add_fitting_keys(keys, hint, fitting);
  for (const KeySetEntry& entry : keys) {
    if (!entry.key) continue;
    if (hints.empty() || (cose && is_named_by_governor(*entry.key, *cose))) return *entry.key;
  }
  if (hints.empty()) return no_key_fits(keys, hints);
  const auto has_signed = [&](const VerifyingKey& key) {
    return jwt ? key.verifies(bytes_of(jwt->covered), jwt->signature)
               : verify_cose(*cose, key).has_value();
  };
  const auto signer = std::ranges::find_if(fitting, has_signed);
  if (signer != fitting.end()) return *signer;
  for (const KeySetEntry& entry : keys) {
    if (entry.is_for_signatures || !entry.key || !has_signed(*entry.key)) continue;
    return refuse(errc::key_set_purpose, "",
                  key_hint_text(entry.id, name_of(entry.key->algorithm())));
  }
  if (fitting.empty()) return no_key_fits(keys, hints);
  return fitting.front();
}

}  // namespace daymark::evidence
