// Evaluates a request against a policy. This works offline and is deterministic.
//
//   const JudgeQuestion question{policy, header.id, clock.now(), zone};
//   const auto met = judge_request(file, question);   // A failure names the clause.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/geo/zone.h"
#include "daymark/governor/documents.h"
#include "daymark/sealing/policy.h"
#include "daymark/sealing/request.h"

namespace daymark::sealing {

struct JudgeQuestion {
  const ReleasePolicy& policy;
  Digest sealed{};  ///< FoundHeader::id
  UnixMillis now;
  /// The result of zone_of, if the policy has a zone that round trips must prove.
  std::optional<geo::Zone> zone;
  /// The nonce that the owner gave to this host, if any.
  std::vector<Byte> challenge;
};

/// A request that meets its policy. A key is released only to such an object, and only
/// judge_request creates one.
class MetRequest {
 public:
  [[nodiscard]] const crypto::PublicKey& chip() const { return chip_; }

  /// The key that the data key is encrypted to.
  [[nodiscard]] const crypto::ExchangePublicKey& key() const { return key_; }

  /// When a release that begins now must end.
  [[nodiscard]] UnixMillis ends() const { return ends_; }

  /// The level of the governor's attestation. It is L2 if a TPM that the maker enrolled vouches for
  /// it.
  [[nodiscard]] Level level() const { return level_; }

  /// True under a trial charter, where one person may hold every key of the fleet.
  [[nodiscard]] bool under_trial() const { return trial_; }

 private:
  friend class RequestJudge;

  MetRequest() = default;

  crypto::PublicKey chip_;
  crypto::ExchangePublicKey key_;
  UnixMillis ends_;
  Level level_ = Level::declared;
  bool trial_ = false;
};

/// Checks the clauses in order. The first that is not met becomes the subject of the failure.
/// Errors: errc::release_*, errc::sealing_form, errc::sealing_other; those of
/// governor::verify_attestation, bundle::verify_bundle, evidence::judge_tpm_attested and
/// locate::judge.
[[nodiscard]] Outcome<MetRequest> judge_request(ByteView file, const JudgeQuestion& question);

/// The chip that a request names, unverified, for the record of a refusal. Returns zeros if the
/// request can't be read.
[[nodiscard]] crypto::PublicKey claimed_chip(ByteView file);

/// Checks the clauses that an attestation alone can answer: chips, standings, firmware and
/// geofence, and that the chip knows the time. They are checked again when the data is opened.
/// Errors: errc::release_*.
[[nodiscard]] Outcome<void> judge_claims(const governor::Attestation& claims,
                                         const ReleasePolicy& policy);

}  // namespace daymark::sealing
