#include "daymark/evidence/tokens/ear_reader.h"

#include <algorithm>

#include "daymark/base/hex.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/tokens/cose_message.h"
#include "daymark/evidence/tokens/ear_internal.h"

namespace daymark::evidence {

namespace {

constexpr std::array<std::string_view, 4> ear_profiles{
    ear_profile, ear_draft_profile, "tag:ietf.org,2026:rats/ear#03",
    "tag:github.com,2024:confidential-containers/Trustee"};

// draft-ietf-rats-ear §4, RFC 8392 §4, RFC 9711 §10: labels of the claims in CBOR.
constexpr std::int64_t ear_expires_label = 4;
constexpr std::int64_t ear_issued_label = 6;
constexpr std::int64_t ear_nonce_label = 10;
constexpr std::int64_t ear_profile_label = 265;
constexpr std::int64_t ear_submodules_label = 266;
constexpr std::int64_t ear_status_label = 1000;
constexpr std::int64_t ear_vector_label = 1001;
constexpr std::int64_t ear_policy_label = 1003;
constexpr std::int64_t ear_verifier_label = 1004;

std::unexpected<Error> ear_refused(const CborItem& item) {
  return item.fail_here(errc::ear_claims, field::claim);
}

Result<std::string> cbor_text(const CborItem& map, std::int64_t label) {
  const auto value = map.find(label);
  const auto text = value ? value->text(token_size_max) : Result<std::string_view>(fail(Error{}));
  return text ? Result<std::string>(std::string(*text)) : ear_refused(map);
}

Result<UnixMillis> cbor_time(const CborItem& map, std::int64_t label) {
  const auto value = map.find(label);
  return ear_time(value ? value->integer().value_or(-1) : -1);
}

/// A text, or a list of texts.
Result<std::string> cbor_policy(const CborItem& value) {
  const std::vector<CborItem> list = value.items().value_or(std::vector<CborItem>{value});
  std::string out;
  for (const CborItem& one : list) {
    const auto text = one.text(token_size_max);
    if (!text) return ear_refused(one);
    out += (out.empty() ? "" : ", ") + std::string(*text);
  }
  return out;
}

Result<void> cbor_vector(const CborItem& map, EarSubmodule& out) {
  const auto claims = map.pairs();
  if (!claims) return ear_refused(map);
  for (const CborPair& claim : *claims) {
    const auto label = claim.key.integer().value_or(-1);
    const auto value = claim.value.integer();
    const bool known = label >= 0 && label < static_cast<std::int64_t>(trust_claim_names.size());
    if (!known || !value || !is_trust_value(*value)) return ear_refused(claim.key);
    out.vector.push_back({trust_claim_names.at(static_cast<std::size_t>(label)), *value});
  }
  return ok();
}

Result<EarSubmodule> cbor_submodule(const CborPair& pair) {
  EarSubmodule out;
  const auto name = pair.key.text(token_size_max);
  if (!name) return ear_refused(pair.key);
  out.name = *name;
  const auto status = pair.value.find(ear_status_label);
  // Draft 04 allows a token or a nested result in place of a status.
  out.nested =
      !status && (!pair.value.is(cbor::Type::map) || pair.value.find(ear_submodules_label));
  if (out.nested) return out;
  const auto tier = tier_of_number(status ? status->integer().value_or(-1) : -1);
  if (!tier) return ear_refused(pair.value);
  out.status = *tier;
  if (const auto policy = pair.value.find(ear_policy_label)) {
    DAYMARK_TRY(out.policy, cbor_policy(*policy));
  }
  if (const auto vector = pair.value.find(ear_vector_label)) {
    DAYMARK_CHECK(cbor_vector(*vector, out));
  }
  DAYMARK_CHECK(check_ear_status(out));
  return out;
}

Result<void> cbor_head(const CborItem& root, Ear& out) {
  DAYMARK_TRY(out.issued_at, cbor_time(root, ear_issued_label));
  if (root.find(ear_expires_label)) {
    DAYMARK_TRY(out.expires, cbor_time(root, ear_expires_label));
  }
  if (const auto nonce = root.find(ear_nonce_label)) {
    const auto bytes = nonce->bytes(0, token_size_max);
    if (!bytes) return ear_refused(*nonce);
    out.nonce = to_hex(*bytes);
  }
  const auto verifier = root.find(ear_verifier_label);
  if (!verifier) return ear_refused(root);
  DAYMARK_TRY(out.developer, cbor_text(*verifier, 0));
  DAYMARK_TRY(out.build, cbor_text(*verifier, 1));
  return ok();
}

}  // namespace

bool is_ear_profile(std::string_view profile) {
  return std::ranges::find(ear_profiles, profile) != ear_profiles.end();
}

std::string_view name_of(TrustTier tier) {
  switch (tier) {
    case TrustTier::none: return "none";
    case TrustTier::affirming: return "affirming";
    case TrustTier::warning: return "warning";
    case TrustTier::contraindicated: break;
  }
  return "contraindicated";
}

TrustTier tier_of(std::int64_t value) {
  if (value >= -1 && value <= 1) return TrustTier::none;
  if (value >= -32 && value < 32) return TrustTier::affirming;
  return value >= -96 && value < 96 ? TrustTier::warning : TrustTier::contraindicated;
}

std::optional<TrustTier> tier_of_number(std::int64_t number) {
  for (const TrustTier tier :
       {TrustTier::none, TrustTier::affirming, TrustTier::warning, TrustTier::contraindicated}) {
    if (static_cast<std::int64_t>(tier) == number) return tier;
  }
  return std::nullopt;
}

bool is_trust_value(std::int64_t value) {
  return value >= INT8_MIN && value <= INT8_MAX;
}

Result<UnixMillis> ear_time(std::int64_t seconds) {
  constexpr std::int64_t seconds_most = 253402300799;
  if (seconds < 0 || seconds > seconds_most) return fail(errc::ear_claims, field::claim);
  return UnixMillis{seconds * 1000};
}

Result<void> check_ear_status(const EarSubmodule& submodule) {
  TrustTier worst = TrustTier::none;
  for (const TrustClaim& claim : submodule.vector)
    worst = std::max(worst, tier_of(claim.value));
  // The status "none" claims nothing, so it is never too good.
  const bool better = worst > std::max(submodule.status, TrustTier::affirming);
  return better ? fail(errc::ear_status, field::submodule) : ok();
}

bool is_ear(const CborTree& claims) {
  const CborItem root = claims.root();
  const auto profile = root.find(ear_profile_label);
  const auto text = profile ? profile->text(token_size_max) : Result<std::string_view>("");
  return root.find(ear_verifier_label) || root.find(ear_status_label) ||
         (text && is_ear_profile(*text));
}

Result<Ear> read_ear_cbor(const CborTree& claims) {
  const CborItem root = claims.root();
  Ear out;
  DAYMARK_TRY(out.profile, cbor_text(root, ear_profile_label));
  if (!is_ear_profile(out.profile)) return fail(errc::token_profile, field::claim);
  DAYMARK_CHECK(cbor_head(root, out));
  const auto list = root.find(ear_submodules_label);
  const auto pairs = list ? list->pairs() : Result<std::vector<CborPair>>(fail(Error{}));
  if (!pairs || pairs->empty() || pairs->size() > ear_submodules_max) return ear_refused(root);
  // Draft 04 also has an overall status.
  if (const auto status = root.find(ear_status_label)) {
    const auto tier = tier_of_number(status->integer().value_or(-1));
    if (!tier) return ear_refused(*status);
    out.submodules.push_back({"(all)", *tier, {}, {}});
  }
  for (const CborPair& pair : *pairs) {
    DAYMARK_TRY(out.submodules.emplace_back(), cbor_submodule(pair));
  }
  return out;
}

TrustTier worst_status(const Ear& ear) {
  TrustTier worst = TrustTier::none;
  bool silent = false;
  for (const EarSubmodule& one : ear.submodules) {
    worst = std::max(worst, one.status);
    silent = silent || one.status == TrustTier::none;
  }
  // A submodule without a status is not affirmed.
  return silent && worst == TrustTier::affirming ? TrustTier::none : worst;
}

}  // namespace daymark::evidence
