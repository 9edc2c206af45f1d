// What became of a request, signed by the owner of the data; and a grant, which is such a record of
// a release with the key that it hands over.
//
//   record  = COSE_Sign1 by the owner, "daymark release v1": [1, number, record before, time,
//             sealed data, policy, request, chip, outcome]
//   outcome = [key of the request, end, box] / [error, clause]
//   grant   = ["daymark-grant-v1", record, policy, box, sealed key]
//
// Records are chained, so that a log of them (release_log.h) shows what was released and that
// nothing is missing before the newest. docs/spec/sealed-data.md.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/base/error.h"
#include "daymark/base/units.h"
#include "daymark/crypto/seal.h"
#include "daymark/sealing/sealed_data.h"

namespace daymark::sealing {

inline constexpr std::size_t grant_size_max = policy_size_max + 2048;
inline constexpr std::size_t clause_size_max = 64;

/// To whom the data key went, and until when.
struct Released {
  crypto::ExchangePublicKey key;
  UnixMillis ends;  ///< by the chip's time
  Digest box{};     ///< digest_of_box
};

struct Release {
  std::uint64_t number = 0;  ///< from 1 on
  Digest before{};           ///< SHA-256 of the record before; zeros for the first
  UnixMillis time;           ///< by the owner's clock
  Digest sealed{};           ///< FoundHeader::id
  Digest policy{};           ///< SHA-256 of its text
  Digest request{};          ///< SHA-256 of its file
  crypto::PublicKey chip;    ///< that the request names
  std::optional<Released> released;
  Errc refusal{};      ///< where nothing was released
  std::string clause;  ///< of the policy, that was not met
};

[[nodiscard]] std::vector<Byte> sign_release(const Release& release, const crypto::SecretKey& key);
/// Errors: errc::sealing_form, errc::cose_*, errc::cbor_*.
[[nodiscard]] Result<Release> verify_release(ByteView record, const crypto::PublicKey& owner);

struct Grant {
  std::vector<Byte> record;
  std::string policy;
  crypto::Sealed sealed;  ///< the data key, to one reader
};

[[nodiscard]] Digest digest_of_box(const crypto::Sealed& sealed);

[[nodiscard]] std::vector<Byte> print_grant(const Grant& grant);
/// Form alone. Errors: errc::sealing_form, errc::cbor_*.
[[nodiscard]] Result<Grant> parse_grant(ByteView file);
[[nodiscard]] bool is_grant_file(ByteView file);

/// A grant by whoever sealed the data, for these data, with its own policy and key. Errors:
/// errc::sealing_other, errc::grant_signer, those of verify_release.
[[nodiscard]] Outcome<Release> verify_grant(const Grant& grant, const FoundHeader& sealed);

}  // namespace daymark::sealing
