
#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/evidence/tokens/token_text_internal.h"

namespace daymark::evidence {

namespace {

bool take_prefix(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return false;
  text.remove_prefix(prefix.size());
  return true;
}

std::string component_words(const PsaComponent& component) {
  return fmt::format("{} {} {} by {}", component.type.value_or("unnamed"),
                     component.version.value_or("without version"), to_hex(component.value),
                     to_hex(component.signer));
}

std::string submodule_words(const EarSubmodule& submodule) {
  if (submodule.nested) return "a nested token or result, not verified";
  std::string out(name_of(submodule.status));
  for (const TrustClaim& claim : submodule.vector)
    out += fmt::format(", {} {} ({})", claim.name, claim.value, name_of(tier_of(claim.value)));
  if (!submodule.policy.empty()) out += fmt::format(", by policy {}", submodule.policy);
  return out;
}

}  // namespace

std::string_view trimmed_text(ByteView content) {
  std::string_view text = text_of(content);
  take_prefix(text, "\xEF\xBB\xBF");
  text = trim(text);
  // "Bearer" comes from an HTTP header, and quotes from printing a JSON field.
  if (take_prefix(text, "Bearer ")) text = trim(text);
  const bool quoted = text.size() > 1 && text.starts_with("\"eyJ") && text.ends_with('"');
  return quoted ? text.substr(1, text.size() - 2) : text;
}

std::string one_line(std::string_view text) {
  std::string out(text);
  std::erase_if(out, [](char c) { return ascii_whitespace.contains(c); });
  return out;
}

void add_facts(const EatClaims& claims, std::vector<Fact>& out) {
  if (claims.profile) out.push_back({"profile", std::string(*claims.profile)});
  for (const ByteView nonce : claims.nonces)
    out.push_back({"nonce", to_hex(nonce)});
  if (claims.ueid) out.push_back({"UEID", to_hex(*claims.ueid)});
  if (claims.issued_at) out.push_back({"issued", to_rfc3339(*claims.issued_at)});
  if (claims.expires) out.push_back({"expires", to_rfc3339(*claims.expires)});
}

void add_facts(const PsaToken& token, std::vector<Fact>& out) {
  out.push_back({"profile", std::string(name_of(token.profile))});
  out.push_back({"nonce", to_hex(token.nonce)});
  out.push_back({"instance", to_hex(token.instance)});
  out.push_back({"implementation", to_hex(token.implementation)});
  out.push_back(
      {"life cycle", fmt::format("{} ({:04x})", lifecycle_name(token.lifecycle), token.lifecycle)});
  out.push_back({"client", fmt::format("{}", token.client)});
  if (token.boot_seed) out.push_back({"boot seed", to_hex(*token.boot_seed)});
  if (token.certification) out.push_back({"certification", std::string(*token.certification)});
  for (const PsaComponent& component : token.components)
    out.push_back({"component", component_words(component)});
}

void add_facts(const Corim& corim, std::vector<Fact>& out) {
  out.push_back({"CoRIM", corim.id});
  if (!corim.profile.empty()) out.push_back({"profile", corim.profile});
  for (const Comid& comid : corim.comids) {
    std::size_t values = 0;
    for (const CorimTriple& triple : comid.triples)
      values += triple.measurements.size();
    out.push_back({"CoMID", fmt::format("{}: {} values, {} sets of keys", comid.id, values,
                                        comid.keys.size())});
    for (const CorimUnknown& one : comid.unknown)
      out.push_back({"not understood", one.name});
  }
  for (const CorimUnknown& one : corim.unknown)
    out.push_back({"not understood", one.name});
}

void add_facts(const JsonEat& claims, std::vector<Fact>& out) {
  if (!claims.profile.empty()) out.push_back({"profile", claims.profile});
  if (!claims.issuer.empty()) out.push_back({"issuer", claims.issuer});
  for (const std::string& nonce : claims.nonces)
    out.push_back({"nonce", nonce});
  if (claims.issued_at) out.push_back({"issued", to_rfc3339(*claims.issued_at)});
  if (claims.expires) out.push_back({"expires", to_rfc3339(*claims.expires)});
}

void add_facts(const Ear& ear, std::vector<Fact>& out) {
  out.push_back({"profile", ear.profile});
  out.push_back({"verifier", fmt::format("{} ({})", ear.developer, ear.build)});
  out.push_back({"issued", to_rfc3339(ear.issued_at)});
  if (ear.expires) out.push_back({"expires", to_rfc3339(*ear.expires)});
  if (!ear.nonce.empty()) out.push_back({"nonce", ear.nonce});
  for (const EarSubmodule& one : ear.submodules)
    out.push_back({fmt::format("submodule {}", one.name), submodule_words(one)});
}

}  // namespace daymark::evidence
