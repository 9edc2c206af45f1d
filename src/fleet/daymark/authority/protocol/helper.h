// The announcement of a witness, mirror or beacon that offers its service to a fleet. It is signed
// with the service's own key, so that nobody else can change its address.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/result.h"
#include "daymark/base/units.h"
#include "daymark/crypto/ports.h"
#include "daymark/order/charter.h"

namespace daymark::authority {

enum class HelperKind : unsigned char { witness = 1, beacon = 2, mirror = 3 };

struct Helper {
  HelperKind kind = HelperKind::witness;
  std::string name;  ///< crypto::is_name
  crypto::PublicKey key;
  std::string address;   ///< URL of a witness or mirror, HOST:PORT of a beacon
  order::PlaceE7 place;  ///< of a beacon
  UnixMillis said;       ///< The latest announcement of a key counts.

  friend bool operator==(const Helper&, const Helper&) = default;
};

/// COSE_Sign1 by the helper's key over [kind, name, key, address, latitude, longitude, said].
[[nodiscard]] std::vector<Byte> sign_helper(const Helper& helper, const crypto::SecretKey& key);
/// Verified by the key that it names. Errors: errc::cbor_*, errc::cose_*, errc::key_invalid for a
/// name that none can have.
[[nodiscard]] Result<Helper> open_helper(ByteView message);

struct SignedHelper {
  Helper helper;
  std::vector<Byte> message;
};

/// The announcements in a CBOR array of byte strings that verify.
[[nodiscard]] std::vector<SignedHelper> open_helpers(ByteView list);

/// Whether `next` replaces an announcement of the same key: it is later, or only the earlier one is
/// dated in the future.
[[nodiscard]] bool supersedes(const Helper& next, const Helper& known, UnixMillis now);

[[nodiscard]] bool is_named_by(const order::Charter& charter, const Helper& helper);

/// "witness", "beacon" or "mirror".
[[nodiscard]] std::string_view name_of(HelperKind kind);

}  // namespace daymark::authority
