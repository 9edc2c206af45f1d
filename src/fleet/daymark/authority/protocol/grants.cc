#include "daymark/authority/protocol/grants.h"

#include <algorithm>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/time.h"

namespace daymark::authority {

namespace {

using GrantJson = nlohmann::ordered_json;

constexpr std::string_view credential_prefix = "daymark-credential-";
constexpr std::string_view any_chip = "any";

constexpr std::array<std::string_view, all_roles.size()> role_names{
    "operator", "signer", "agent", "auditor", "monitor", "newcomer", "admin"};

constexpr std::array<std::string_view, 5> purpose_names{"host", "witness", "beacon", "mirror",
                                                        "services"};

std::string id_of(const Digest& hash) {
  return to_hex(ByteView(hash).first(8));
}

GrantJson json_of(const Grant& grant) {
  GrantJson chip = nullptr;
  if (grant.scope.role == Role::agent) {
    chip = grant.scope.chip ? to_hex(grant.scope.chip->view()) : std::string(any_chip);
  }
  GrantJson out{{"role", name_of(grant.scope.role)},
                {"chip", chip},
                {"granted", to_rfc3339(grant.granted)},
                {"sha256", to_hex(grant.hash)}};
  if (grant.scope.purpose) out["purpose"] = name_of(*grant.scope.purpose);
  if (!grant.granted_by.empty()) out["granted_by"] = grant.granted_by;
  if (grant.uses > 1) out["uses"] = grant.uses;
  return out;
}

/// Reads "any" or a chip ID for an agent, and null for other roles.
Result<std::optional<ChipId>> chip_scope(Role role, const nlohmann::json& item) {
  DAYMARK_TRY(const nlohmann::json* const chip, required_field(item, "chip"));
  if (chip->is_null() != (role != Role::agent)) return fail(errc::authority_grants_malformed);
  if (chip->is_null() || *chip == any_chip) return std::optional<ChipId>{};
  if (!chip->is_string()) return fail(errc::authority_grants_malformed);
  DAYMARK_TRY(const ByteArray<16> bytes, from_hex_fixed<16>(chip->get<std::string>()));
  return std::optional(ChipId{bytes});
}

Result<Grant> grant_of(const nlohmann::json& item) {
  Grant out;
  DAYMARK_TRY(const std::string role, required_text_field(item, "role"));
  const std::optional<Role> known = role_named(role);
  if (!known) return fail(errc::authority_grants_malformed);
  out.scope.role = *known;
  DAYMARK_TRY(out.scope.chip, chip_scope(*known, item));
  DAYMARK_TRY(const std::string granted, required_text_field(item, "granted"));
  DAYMARK_TRY(out.granted, from_rfc3339(granted));
  DAYMARK_TRY(const std::string hash, required_text_field(item, "sha256"));
  DAYMARK_TRY(out.hash, from_hex_fixed<32>(hash));
  out.granted_by = text_field(item, "granted_by");
  out.scope.purpose = purpose_named(text_field(item, "purpose"));
  if (const auto uses = item.find("uses"); uses != item.end()) {
    if (!uses->is_number_unsigned()) return fail(errc::authority_grants_malformed);
    out.uses = uses->get<std::uint32_t>();
  }
  // An earlier release that rewrites the list keeps the chip and drops the purpose.
  if (out.scope.chip == ChipId{} && !out.scope.purpose) out.scope.purpose = Purpose::host;
  return out;
}

}  // namespace

std::string_view name_of(Role role) {
  return role_names[static_cast<std::size_t>(role)];
}

std::optional<Role> role_named(std::string_view name) {
  for (const Role role : all_roles) {
    if (name_of(role) == name) return role;
  }
  return std::nullopt;
}

std::string_view name_of(Purpose purpose) {
  return purpose_names[static_cast<std::size_t>(purpose)];
}

std::optional<Purpose> purpose_named(std::string_view name) {
  const auto* const found = std::ranges::find(purpose_names, name);
  if (found == purpose_names.end()) return std::nullopt;
  return static_cast<Purpose>(found - purpose_names.begin());
}

std::string GrantScope::chip_text() const {
  if (role != Role::agent) return {};
  if (purpose) return "own";
  return chip ? to_hex(chip->view()) : std::string(any_chip);
}

std::string Grant::id() const {
  return id_of(hash);
}

std::string make_credential(Random& random) {
  auto bytes = random.draw<32>();
  std::string out = std::string(credential_prefix) + to_hex(bytes);
  crypto::erase(bytes);
  return out;
}

Result<Digest> credential_hash(std::string_view credential) {
  if (!credential.starts_with(credential_prefix)) {
    return fail(errc::authority_credential_malformed);
  }
  credential.remove_prefix(credential_prefix.size());
  auto bytes = from_hex_fixed<32>(credential);
  if (!bytes) return fail(errc::authority_credential_malformed);
  const Digest hash = crypto::sha256(*bytes);
  crypto::erase(*bytes);
  return hash;
}

Result<Grants> Grants::parse(std::string_view json) {
  DAYMARK_TRY(const nlohmann::json document, parse_json(json));
  DAYMARK_TRY(const nlohmann::json* const items, required_field(document, "grants"));
  if (!items->is_array()) return fail(errc::json_malformed);
  Grants out;
  for (const nlohmann::json& item : *items) {
    DAYMARK_TRY(const Grant grant, grant_of(item));
    DAYMARK_CHECK(out.insert(grant));
  }
  for (const nlohmann::json& item : document.value("revoked", nlohmann::json::array())) {
    if (!item.is_string()) return fail(errc::authority_grants_malformed);
    DAYMARK_TRY(const Digest hash, from_hex_fixed<32>(item.get<std::string>()));
    out.revoked_.insert(hash);
  }
  return out;
}

std::string Grants::print() const {
  GrantJson items = GrantJson::array();
  for (const auto& [id, grant] : by_id_)
    items.push_back(json_of(grant));
  GrantJson out{{"grants", items}};
  for (const Digest& hash : revoked_)
    out["revoked"].push_back(to_hex(hash));
  return print_json(out, 1) + "\n";
}

std::vector<Grant> Grants::list() const {
  std::vector<Grant> out;
  out.reserve(by_id_.size());
  for (const auto& [id, grant] : by_id_)
    out.push_back(grant);
  return out;
}

std::optional<Grant> Grants::of(std::string_view credential) const {
  const Result<Digest> hash = credential_hash(credential);
  if (!hash) return std::nullopt;
  const auto found = by_id_.find(id_of(*hash));
  if (found == by_id_.end()) return std::nullopt;
  // The ID is public. The rest of the hash is compared in constant time.
  if (!crypto::equal_secret(found->second.hash, *hash)) return std::nullopt;
  return found->second;
}

std::optional<Grant> Grants::find(std::string_view id) const {
  const auto found = by_id_.find(id);
  return found == by_id_.end() ? std::nullopt : std::optional(found->second);
}

Result<void> Grants::add(const Grant& grant) {
  if (revoked_.contains(grant.hash)) return fail(errc::authority_credential_revoked);
  std::erase_if(by_id_, [&](const auto& other) {
    return other.second.scope.role == Role::newcomer &&
           other.second.granted + token_kept < grant.granted;
  });
  return insert(grant);
}

Result<void> Grants::insert(const Grant& grant) {
  const bool fresh = by_id_.emplace(grant.id(), grant).second;
  return fresh ? Result<void>{} : fail(errc::authority_grants_malformed);
}

Result<void> Grants::remove(const std::string& id) {
  const auto found = by_id_.find(id);
  if (found == by_id_.end()) return fail(errc::authority_grant_unknown);
  revoked_.insert(found->second.hash);
  by_id_.erase(found);
  return ok();
}

Result<void> Grants::spend(const std::string& id) {
  const auto found = by_id_.find(id);
  if (found == by_id_.end() || found->second.uses <= 1) return remove(id);
  --found->second.uses;
  return ok();
}

void Grants::merge(const Grants& changes) {
  for (const auto& [id, grant] : changes.by_id_)
    by_id_.insert_or_assign(id, grant);
  for (const Digest& hash : changes.revoked_) {
    forget(hash);
    revoked_.insert(hash);
  }
}

void Grants::forget(const Digest& hash) {
  by_id_.erase(id_of(hash));
}

}  // namespace daymark::authority
