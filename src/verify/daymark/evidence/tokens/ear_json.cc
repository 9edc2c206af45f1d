// Attestation results in JSON, in the two spellings of their claims.
#include <algorithm>

#include "daymark/base/json.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/pki/base64url_internal.h"
#include "daymark/evidence/tokens/cose_key.h"
#include "daymark/evidence/tokens/ear_internal.h"

namespace daymark::evidence {

namespace {

using nlohmann::json;

struct EarNames {
  const char* verifier;
  const char* status;
  const char* vector;
  const char* policy;
  const char* policies;
  const char* key_attestation;
  const char* raw_evidence;
};

/// Veraison's and Trustee's, then those of draft-ietf-rats-ear-04 §3.
constexpr std::array<EarNames, 2> spellings{{
    {"ear.verifier-id", "ear.status", "ear.trustworthiness-vector", "ear.appraisal-policy-id",
     "ear.appraisal-policy-ids", "ear.veraison.key-attestation", "ear.raw-evidence"},
    {"ear_verifier_id", "ear_status", "ear_trustworthiness_vector", "ear_appraisal_policy_id",
     "ear_appraisal_policy_ids", "ear_veraison_key_attestation", "ear_raw_evidence"},
}};

constexpr std::array json_tiers{TrustTier::none, TrustTier::affirming, TrustTier::warning,
                                TrustTier::contraindicated};

std::unexpected<Error> ear_json_refused() {
  return fail(errc::ear_claims, field::claim);
}

Result<std::string> ear_text(const json& object, const char* name) {
  auto text = required_text_field(object, name);
  return text ? text : ear_json_refused();
}

Result<std::int64_t> ear_number(const json& value) {
  if (!value.is_number_integer()) return ear_json_refused();
  if (value.is_number_unsigned() && value.get<std::uint64_t>() > INT64_MAX) {
    return ear_json_refused();
  }
  return value.get<std::int64_t>();
}

/// A text, or the first of a list of texts.
Result<std::string> first_text(const json& value) {
  const json& one = value.is_array() && !value.empty() ? value.front() : value;
  return one.is_string() ? Result<std::string>(one.get<std::string>()) : ear_json_refused();
}

Result<TrustTier> json_status(const json& value) {
  if (value.is_string()) {
    const auto* const named = std::ranges::find(json_tiers, value.get<std::string>(),
                                                [](TrustTier tier) { return name_of(tier); });
    return named == json_tiers.end() ? Result<TrustTier>(ear_json_refused()) : *named;
  }
  DAYMARK_TRY(const std::int64_t number, ear_number(value));
  const auto tier = tier_of_number(number);
  return tier ? Result<TrustTier>(*tier) : ear_json_refused();
}

Result<void> json_vector(const json& object, EarSubmodule& out) {
  if (!object.is_object()) return ear_json_refused();
  for (const auto& [name, value] : object.items()) {
    const auto* const known = std::ranges::find(trust_claim_names, std::string_view(name));
    if (known == trust_claim_names.end()) return ear_json_refused();
    DAYMARK_TRY(const std::int64_t number, ear_number(value));
    if (!is_trust_value(number)) return ear_json_refused();
    out.vector.push_back({*known, number});
  }
  return ok();
}

/// The attested key of Veraison's extension: DER of a public key, base64url.
Result<void> check_key_attestation(const json& value) {
  const auto text = required_text_field(value, "akpub");
  const auto der = text ? from_base64url(*text) : Result<std::vector<Byte>>(fail(Error{}));
  return der && VerifyingKey::from_spki(*der) ? ok() : ear_json_refused();
}

Result<std::string> joined_texts(const json& list) {
  if (!list.is_array()) return ear_json_refused();
  std::string out;
  for (const json& one : list) {
    if (!one.is_string()) return ear_json_refused();
    out += (out.empty() ? "" : ", ") + one.get<std::string>();
  }
  return out;
}

Result<void> json_policy(const json& value, const EarNames& names, EarSubmodule& out) {
  if (value.contains(names.policy)) {
    DAYMARK_TRY(out.policy, ear_text(value, names.policy));
  }
  if (value.contains(names.policies)) {
    DAYMARK_TRY(out.policy, joined_texts(value[names.policies]));
  }
  return ok();
}

/// Draft 04 allows a token or a nested result in place of a status.
bool is_nested_result(const json& value, const EarNames& names) {
  return value.is_array() ||
         (value.is_object() && value.contains("submods") && !value.contains(names.status));
}

Result<EarSubmodule> json_submodule(const std::string& name, const json& value,
                                    const EarNames& names) {
  EarSubmodule out;
  out.name = name;
  out.nested = is_nested_result(value, names);
  if (out.nested) return out;
  DAYMARK_TRY(out.status, json_status(json_field(value, names.status)));
  if (value.contains(names.vector)) DAYMARK_CHECK(json_vector(value[names.vector], out));
  DAYMARK_CHECK(json_policy(value, names, out));
  if (value.contains(names.key_attestation)) {
    DAYMARK_CHECK(check_key_attestation(value[names.key_attestation]));
  }
  DAYMARK_CHECK(check_ear_status(out));
  return out;
}

/// A result must use exactly one spelling, because claims in the other would be ignored.
Result<const EarNames*> spelling_of(const json& document) {
  const EarNames* out = nullptr;
  for (const EarNames& names : spellings) {
    if (!document.contains(names.verifier)) continue;
    if (out != nullptr) return ear_json_refused();
    out = &names;
  }
  return out == nullptr ? Result<const EarNames*>(ear_json_refused()) : out;
}

bool has_other_spelling(const json& submodule, const EarNames& names) {
  return std::ranges::any_of(spellings, [&](const EarNames& other) {
    return &other != &names && submodule.is_object() && submodule.contains(other.status);
  });
}

Result<void> json_head(const json& document, const EarNames& names, Ear& out) {
  DAYMARK_TRY(const std::int64_t seconds, ear_number(json_field(document, "iat")));
  DAYMARK_TRY(out.issued_at, ear_time(seconds));
  DAYMARK_TRY(out.developer, ear_text(document[names.verifier], "developer"));
  DAYMARK_TRY(out.build, ear_text(document[names.verifier], "build"));
  if (document.contains("exp")) {
    DAYMARK_TRY(const std::int64_t end, ear_number(document["exp"]));
    DAYMARK_TRY(out.expires, ear_time(end));
  }
  if (document.contains("eat_nonce")) {
    DAYMARK_TRY(out.nonce, first_text(document["eat_nonce"]));
  }
  const bool raw = document.contains(names.raw_evidence);
  return !raw || !document[names.raw_evidence].is_primitive() ||
                 document[names.raw_evidence].is_string()
             ? ok()
             : ear_json_refused();
}

}  // namespace

Result<Ear> read_ear_json(std::string_view claims) {
  const auto document = parse_json(claims);
  if (!document || !document->is_object()) return fail(errc::jwt_json, field::token);
  Ear out;
  DAYMARK_TRY(out.profile, ear_text(*document, "eat_profile"));
  if (!is_ear_profile(out.profile)) return fail(errc::token_profile, field::claim);
  DAYMARK_TRY(const EarNames* const names, spelling_of(*document));
  DAYMARK_CHECK(json_head(*document, *names, out));
  const json& submodules = json_field(*document, "submods");
  if (!submodules.is_object() || submodules.empty() || submodules.size() > ear_submodules_max) {
    return ear_json_refused();
  }
  // Draft 04 also has an overall status.
  if (document->contains(names->status)) {
    out.submodules.emplace_back().name = "(all)";
    DAYMARK_TRY(out.submodules.back().status, json_status((*document)[names->status]));
  }
  for (const auto& [name, value] : submodules.items()) {
    if (has_other_spelling(value, *names)) return ear_json_refused();
    DAYMARK_TRY(out.submodules.emplace_back(), json_submodule(name, value, *names));
  }
  return out;
}

}  // namespace daymark::evidence
