// Claims of JSON tokens (JWT): EATs (RFC 9711 §7.2), and what NVIDIA's attestation service (NRAS)
// signs. Read and checked for form, apart from signatures.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/base/units.h"

namespace daymark::evidence {

/// The kind of token, detected from its claims.
enum class JsonTokenKind : std::uint8_t { eat, ear, nras };

/// The value of a submodule.
struct JsonSubmodule {
  enum class Form : std::uint8_t { claims, jwt, cbor, digest, unknown };

  std::string name;
  Form form = Form::unknown;
  /// Claims as JSON, a JWT, CBOR in base64url, or SHA-256 in hexadecimal.
  std::string content;
};

struct JsonEat {
  JsonTokenKind kind = JsonTokenKind::eat;
  /// True if there is at least one known token claim.
  bool known = false;
  std::string profile;
  std::string issuer;
  std::vector<std::string> nonces;
  std::optional<UnixMillis> expires;
  std::optional<UnixMillis> not_before;
  std::optional<UnixMillis> issued_at;
  /// Whether NRAS found the devices to be right; absent if it doesn't say.
  std::optional<bool> result;
  std::vector<JsonSubmodule> submodules;
};

/// One JSON object. Errors: errc::jwt_json; errc::token_claim.
[[nodiscard]] Result<JsonEat> read_eat_json(std::string_view claims);

/// The kind alone; `eat` for what is no JSON object.
[[nodiscard]] JsonTokenKind json_token_kind(std::string_view claims);

/// A submodule in JSON: an object of claims, or a selector such as ["JWT", "eyJ…"].
[[nodiscard]] JsonSubmodule json_submodule_of(std::string name, const nlohmann::json& value);

/// A JSON token inside a CBOR token (RFC 9711 §7.3.2): the selector as text, or the JWT by itself.
[[nodiscard]] JsonSubmodule read_json_selector(std::string_view text);

/// Whether a nonce in JSON is these bytes: in base64url (RFC 9711 §4.1) or in hexadecimal.
[[nodiscard]] bool states_nonce(std::string_view stated, ByteView nonce);

}  // namespace daymark::evidence
