// What one answer shows by itself, before it is compared with others.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/evidence/nvidia/nvidia.h"
#include "daymark/evidence/tpm/ek_authorities.h"
#include "daymark/evidence/tpm/tpm_key.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/compare.h"

namespace daymark::stocktake::internal {

/// A challenge that answers may name, without its hashes.
struct PosedChallenge {
  Challenge challenge;
  Digest digest{};
};

struct KnownTpm {
  evidence::TpmKey key;
  std::vector<Byte> encoded;
};

/// What judging an answer takes. Constant meanwhile: threads share it.
struct Questions {
  std::vector<PosedChallenge> challenges;
  const evidence::NvidiaVerifier* reports = nullptr;
  UnixMillis as_of;
  std::vector<KnownTpm> tpms;
  /// None where the auditor named none; an error where they can't be read.
  std::optional<Result<evidence::EkAuthorities>> tpm_authorities;
  std::span<const evidence::ReferenceFile> references;
  const evidence::StapledAnswers* revocation = nullptr;
};

/// One accelerator in one answer.
struct Claim {
  std::string serial;
  std::string model;  ///< as the host calls it
  std::string uuid;
  std::string chip;  ///< as its certificate calls it: "GH100"; empty without a signature
  Digest device{};
  Level level = Level::declared;
  bool holds = true;
  Error reason;
  evidence::Answer firmware;
  std::shared_ptr<const evidence::Basis> proof;

  [[nodiscard]] bool is_signed() const { return level == Level::device_attested; }
};

/// One answer.
struct Testimony {
  HostResult host;
  /// The hall by its host's word, with its place, so that halls of one name are told apart; empty
  /// where the host names none.
  std::string place;
  std::vector<Claim> claims;
  /// Why the host is not shown to be in its hall; code 0 where it is, or nobody asked.
  Error far{};
  UnixMillis time;                   ///< as JudgedAccelerator::time
  std::vector<std::string> servers;  ///< server_row of each chassis serial that it states
  Digest endorsement{};              ///< SHA-256 of its TPM's certificate; zeros without one
};

/// Safe from several threads.
[[nodiscard]] Testimony hear_answer(const Questions& questions, const std::string& file,
                                    ByteView content);

/// What beacons show of one answer.
struct Sighting {
  const Site* hall = nullptr;      ///< the one that it names, or else the one that fits best
  bool is_named = false;           ///< the former
  std::optional<double> km_most;   ///< from that hall
  std::optional<UnixMillis> time;  ///< when the first beacon saw it
  Error time_reason{};             ///< too early or too late; code 0 where neither is shown
  Error far{};
};

/// `challenge` is that of the answer, one of `posed`.
[[nodiscard]] Sighting see_answer(std::span<const PosedChallenge> posed, const Challenge& challenge,
                                  const StocktakeAnswer& answer);

/// Whether these are two spellings of one hall.
[[nodiscard]] bool is_same_hall(const std::string& a, const std::string& b);

}  // namespace daymark::stocktake::internal
