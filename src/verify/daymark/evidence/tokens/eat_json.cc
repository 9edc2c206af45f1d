#include <algorithm>
#include <array>
#include <cmath>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/pki/base64url_internal.h"
#include "daymark/evidence/tokens/ear_reader.h"
#include "daymark/evidence/tokens/eat_json_internal.h"

namespace daymark::evidence {

namespace {

using nlohmann::json;

constexpr std::size_t json_nonces_max = 16;
constexpr const char* nras_overall = "x-nvidia-overall-att-result";
constexpr std::string_view nras_prefix = "x-nvidia-";

/// A token must have at least one of these claims (RFC 7519 §4.1, RFC 9711 §4).
constexpr std::array known_names{"iss",     "sub",      "aud",       "exp",        "nbf",
                                 "iat",     "jti",      "cnf",       "ueid",       "sueids",
                                 "oemid",   "hwmodel",  "hwversion", "uptime",     "oemboot",
                                 "dbgstat", "location", "submods",   "bootcount",  "bootseed",
                                 "dloas",   "swname",   "swversion", "manifests",  "measurements",
                                 "measres", "intuse",   "eat_nonce", "eat_profile"};

std::unexpected<Error> json_claim_refused() {
  return fail(errc::token_claim, field::claim);
}

bool has_prefixed(const json& claims, std::string_view prefix) {
  for (const auto& [name, value] : claims.items())
    if (name.starts_with(prefix)) return true;
  return false;
}

JsonTokenKind kind_of_claims(const json& claims) {
  const auto profile = required_text_field(claims, "eat_profile");
  const bool result = has_prefixed(claims, "ear.") || has_prefixed(claims, "ear_");
  if (result || (profile && is_ear_profile(*profile))) return JsonTokenKind::ear;
  return has_prefixed(claims, nras_prefix) ? JsonTokenKind::nras : JsonTokenKind::eat;
}

Result<std::optional<UnixMillis>> json_time(const json& claims, const char* name) {
  constexpr double seconds_most = 253402300799.0;
  if (!claims.contains(name)) return std::optional<UnixMillis>{};
  const json& value = claims[name];
  const double seconds = value.is_number() ? value.get<double>() : -1;
  if (seconds < 0 || seconds > seconds_most) return json_claim_refused();
  return std::optional(UnixMillis{static_cast<std::int64_t>(std::floor(seconds * 1000))});
}

Result<void> json_nonces(const json& claims, JsonEat& out) {
  if (!claims.contains("eat_nonce")) return ok();
  const json& stated = claims["eat_nonce"];
  const json list = stated.is_array() ? stated : json::array({stated});
  if (list.empty() || list.size() > json_nonces_max) return json_claim_refused();
  for (const json& one : list) {
    if (!one.is_string()) return json_claim_refused();
    out.nonces.push_back(one.get<std::string>());
  }
  return ok();
}

/// The verdict on all devices, or that on the measurements of one.
std::optional<bool> nras_result(const json& claims) {
  const auto overall = required_field(claims, nras_overall);
  if (overall) return (*overall)->is_boolean() && (*overall)->get<bool>();
  const auto measurements = required_text_field(claims, "measres");
  if (!measurements) return std::nullopt;
  return *measurements == "success" || *measurements == "comparison-successful";
}

Result<void> json_submodules(const json& claims, JsonEat& out) {
  if (!claims.contains("submods")) return ok();
  const json& submodules = claims["submods"];
  if (!submodules.is_object()) return json_claim_refused();
  for (const auto& [name, value] : submodules.items())
    out.submodules.push_back(json_submodule_of(name, value));
  return ok();
}

/// ["SHA-256", hexadecimal]
std::string sha256_of(const json& digest) {
  const bool form =
      digest.is_array() && digest.size() == 2 && digest[0] == "SHA-256" && digest[1].is_string();
  return form ? digest[1].get<std::string>() : std::string{};
}

bool has_known_name(const json& claims) {
  return std::ranges::any_of(known_names,
                             [&claims](const char* name) { return claims.contains(name); });
}

}  // namespace

JsonSubmodule json_submodule_of(std::string name, const json& value) {
  using enum JsonSubmodule::Form;
  JsonSubmodule out{std::move(name), unknown, {}};
  if (value.is_object()) return {out.name, claims, print_json(value)};
  if (value.is_string()) return {out.name, jwt, value.get<std::string>()};
  if (!value.is_array() || value.size() != 2) return out;
  if (value[0] == "DIGEST") return {out.name, digest, sha256_of(value[1])};
  if (!value[1].is_string()) return out;
  out.content = value[1].get<std::string>();
  if (value[0] == "JWT") out.form = jwt;
  if (value[0] == "CBOR") out.form = cbor;
  return out;
}

JsonSubmodule read_json_selector(std::string_view text) {
  if (text.starts_with("eyJ")) return {{}, JsonSubmodule::Form::jwt, std::string(text)};
  const auto value = parse_json(text);
  return value ? json_submodule_of({}, *value) : JsonSubmodule{};
}

JsonTokenKind json_token_kind(std::string_view claims) {
  const auto document = parse_json(claims);
  return document && document->is_object() ? kind_of_claims(*document) : JsonTokenKind::eat;
}

Result<JsonEat> read_eat_json(std::string_view claims) {
  const auto document = parse_json(claims);
  if (!document || !document->is_object()) return fail(errc::jwt_json, field::token);
  JsonEat out;
  out.kind = kind_of_claims(*document);
  out.known = out.kind != JsonTokenKind::eat || has_known_name(*document);
  out.profile = text_field(*document, "eat_profile");
  out.issuer = text_field(*document, "iss");
  DAYMARK_TRY(out.expires, json_time(*document, "exp"));
  DAYMARK_TRY(out.not_before, json_time(*document, "nbf"));
  DAYMARK_TRY(out.issued_at, json_time(*document, "iat"));
  DAYMARK_CHECK(json_nonces(*document, out));
  DAYMARK_CHECK(json_submodules(*document, out));
  if (out.kind == JsonTokenKind::nras) out.result = nras_result(*document);
  return out;
}

bool states_nonce(std::string_view stated, ByteView nonce) {
  const auto hex = from_hex(stated);
  const auto base64 = from_base64url(stated);
  return (hex && equal(*hex, nonce)) || (base64 && equal(*base64, nonce));
}

}  // namespace daymark::evidence
