// Verifies a single answer, before it is compared with other answers.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/evidence/nvidia/nvidia.h"
#include "daymark/evidence/tpm/ek_authorities.h"
#include "daymark/evidence/tpm/tpm_key.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/compare.h"
#include "daymark/inventory/stocktake/image/verify_boot.h"

namespace daymark::stocktake::internal {

/// A challenge that answers may refer to, without its serial hashes.
struct IssuedChallenge {
  Challenge challenge;
  Digest digest{};
  Digest list_salt{};
  std::shared_ptr<const MachineList> machines = nullptr;
  bool is_trusted = false;  ///< By the reader.
};

struct KnownTpm {
  evidence::TpmKey key;
  std::vector<Byte> encoded;
};

/// Everything that is needed to verify an answer. Threads share it, so it must not change.
struct CheckContext {
  std::vector<IssuedChallenge> challenges;
  const evidence::NvidiaVerifier* reports = nullptr;
  UnixMillis as_of;
  std::optional<UnixMillis> now;  ///< Answers that are dated later are refused.
  std::vector<KnownTpm> tpms;
  /// Empty if the auditor supplied none, or an error if they can't be parsed.
  std::optional<Result<evidence::EkAuthorities>> tpm_authorities;
  std::span<const evidence::ReferenceFile> references;
  const evidence::StapledAnswers* revocation = nullptr;
  const evidence::AscendRoots* ascend_roots = nullptr;
};

/// One GPU in one answer.
struct Claim {
  std::string serial;
  std::string model;  ///< As the host reports it.
  std::string uuid;
  std::string vbios;  ///< As the host reports it.
  std::string chip;   ///< The chip in its certificate, such as "GH100". Empty if it did not sign.
  Digest device{};
  Level level = Level::declared;
  bool holds = true;
  Error reason;
  evidence::Answer firmware;
  std::shared_ptr<const evidence::Basis> proof;
  Signer signer = Signer::none;
  std::shared_ptr<const SignedMeasurements> measurements;

  [[nodiscard]] bool is_signed() const { return level == Level::device_attested; }
};

/// The result of verifying one answer.
struct CheckedAnswer {
  HostResult host;
  /// The self-reported site together with its coordinates, which distinguish sites of the same
  /// name. Empty if the host names no site.
  std::string place;
  std::vector<Claim> claims;
  /// Why the host is not shown to be at its site. The code is 0 if it is, or if this was not
  /// checked.
  Error far{};
  UnixMillis time;                   ///< See GpuResult::time.
  std::vector<std::string> servers;  ///< The server_row of each chassis serial that it states.
  Digest endorsement{};              ///< The SHA-256 of its TPM's certificate, or zeros.
  bool is_from_bmc = false;
  std::shared_ptr<const AnswerTiming> timing;
  bool is_from_cloud = false;
  std::shared_ptr<const std::vector<std::string>> stated_chassis;
  std::shared_ptr<const VerifiedBoot> boot;
  const ListedMachine* machine = nullptr;  ///< The one whose TPM attested `boot`.
  bool has_changed_firmware = false;
};

/// This is thread-safe.
[[nodiscard]] CheckedAnswer check_answer(const CheckContext& context, const std::string& file,
                                         ByteView content);

/// Converts a cloud's answer to this challenge. Its claims are named by serial_from_key.
[[nodiscard]] CheckedAnswer check_cloud_answer(const CheckContext& context,
                                               const Challenge& challenge,
                                               const CloudAnswer& answer);

/// What the beacon receipts show about one answer.
struct LocationCheck {
  const Site* hall = nullptr;      ///< The site that the answer names, or else the best fit.
  bool is_named = false;           ///< True if the answer names that site.
  std::optional<double> km_most;   ///< The upper bound on the distance from that site.
  std::optional<UnixMillis> time;  ///< When the first beacon saw the answer.
  Error time_reason{};             ///< Set if the answer is shown to be too early or too late.
  Error far{};
  std::shared_ptr<const AnswerTiming> timing;
  bool has_bad_receipt = false;
};

/// `challenge` is the one that was answered, and must be among those of the context.
[[nodiscard]] LocationCheck check_location(const CheckContext& context, const Challenge& challenge,
                                           const StocktakeAnswer& answer, bool is_from_bmc);

/// True if these are two spellings of the same site.
[[nodiscard]] bool is_same_site(const std::string& a, const std::string& b);

/// True if check_location would refuse even an answer whose round trips took no time.
[[nodiscard]] bool is_far_from_beacons(const Site& site, const Challenge& challenge);

}  // namespace daymark::stocktake::internal
