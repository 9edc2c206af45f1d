// Claims of an EAT (RFC 9711) or CWT (RFC 8392): read and checked for form, apart from signatures.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/units.h"
#include "daymark/evidence/tokens/cbor_tree.h"

namespace daymark::evidence {

/// A submodule (RFC 9711 §4.2.18): a set of claims, a nested token, or the digest of a detached
/// one.
struct EatSubmodule {
  std::string name;
  /// "claims", "token" or "detached".
  std::string_view form;
  std::uint32_t offset = 0;
};

/// The claims that verifiers use. The rest are in `every_claim`.
struct EatClaims {
  std::optional<std::string_view> profile;
  /// At most 16 nonces.
  std::vector<ByteView> nonces;
  std::optional<ByteView> ueid;
  std::optional<UnixMillis> expires;
  std::optional<UnixMillis> not_before;
  std::optional<UnixMillis> issued_at;
  std::vector<EatSubmodule> submodules;
};

/// Checks the format of each known claim. Unknown claims are kept for explanations. Views point
/// into the tree's input. Errors: errc::token_claim with the field `claim` and the value's offset;
/// errc::cbor_type unless the input is a map.
[[nodiscard]] Result<EatClaims> read_eat(const CborTree& claims);

/// The name of a claim by its label: "nonce", "UEID", "security life cycle"; empty if unknown.
[[nodiscard]] std::string_view eat_claim_name(std::int64_t label);

}  // namespace daymark::evidence
