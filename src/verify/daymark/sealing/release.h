// A record is the data owner's signed decision on a request. A grant is the record of a release
// together with the encrypted data key.
//
//   record  = COSE_Sign1 by the owner, "daymark release v1": [1, number, previous record, time,
//             sealed data, policy, request, chip, outcome]
//   outcome = [key of the request, end, box] / [error, clause]
//   grant   = ["daymark-grant-v1", record, policy, box, sealed key]
//
// Records are chained by hash, so a log of them (release_log.h) shows what was released and that no
// record before the newest is missing. See docs/spec/sealed-data.md.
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

/// Who received the data key, and until when.
struct Released {
  crypto::ExchangePublicKey key;
  UnixMillis ends;  ///< By the chip's clock.
  Digest box{};     ///< digest_of_box
};

struct Release {
  std::uint64_t number = 0;  ///< Starts at 1.
  Digest before{};           ///< SHA-256 of the previous record; zeros for the first.
  UnixMillis time;           ///< By the owner's clock.
  Digest sealed{};           ///< FoundHeader::id
  Digest policy{};           ///< SHA-256 of the policy's text.
  Digest request{};          ///< SHA-256 of the request file.
  crypto::PublicKey chip;    ///< The chip that the request names.
  std::optional<Released> released;
  Errc refusal{};      ///< The reason, if nothing was released.
  std::string clause;  ///< The policy clause that was not met.
};

[[nodiscard]] std::vector<Byte> sign_release(const Release& release, const crypto::SecretKey& key);
/// Errors: errc::sealing_form, errc::cose_*, errc::cbor_*.
[[nodiscard]] Result<Release> verify_release(ByteView record, const crypto::PublicKey& owner);

struct Grant {
  std::vector<Byte> record;
  std::string policy;
  crypto::Sealed sealed;  ///< The data key, encrypted to the request's key.
};

[[nodiscard]] Digest digest_of_box(const crypto::Sealed& sealed);

[[nodiscard]] std::vector<Byte> print_grant(const Grant& grant);
/// Checks only the format. Errors: errc::sealing_form, errc::cbor_*.
[[nodiscard]] Result<Grant> parse_grant(ByteView file);
[[nodiscard]] bool is_grant_file(ByteView file);

/// Checks that the grant is for this data, is signed by its owner, and contains the policy and key
/// that its record names. Errors: errc::sealing_other, errc::grant_signer, those of verify_release.
[[nodiscard]] Outcome<Release> verify_grant(const Grant& grant, const FoundHeader& sealed);

}  // namespace daymark::sealing
