// An in-memory host with a governor that requests sealed data, and the data's owner. For tests
// only; link daymark_governor_testing.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "daymark/bundle/builder.h"
#include "daymark/governor/governor_testing.h"
#include "daymark/sealing/owner_key.h"
#include "daymark/sealing/release_log.h"

namespace daymark::sealing::testing {

/// An enrolled, licensed chip and its records. The beacons are in Frankfurt, Paris and Amsterdam,
/// and the chip's round trips place it in Frankfurt.
class GovernedHost {
 public:
  explicit GovernedHost(std::uint64_t chip = 1);

  struct Asked {
    std::vector<Byte> file;
    crypto::ExchangeSecretKey secret;
  };

  struct Asking {
    std::vector<Byte> challenge = {};  // NOLINT(readability-redundant-member-init)
    bool history = true;
    /// Recent measurements; 0 for a beacon that did not answer.
    std::array<double, 3> round_trips_ms{1, 4, 3};
    Millis ranged_ago{};
  };

  [[nodiscard]] Asked ask(const Digest& sealed, const Asking& how);

  [[nodiscard]] Asked ask(const Digest& sealed) { return ask(sealed, {}); }

  /// A fresh attestation.
  [[nodiscard]] governor::Signed<governor::Attestation> attest(ByteView nonce);

  /// Transfers the chip to another fleet, and waits until that takes effect.
  void transfer();

  [[nodiscard]] std::string fingerprint() const;

  order::testing::World world;
  governor::testing::Device device;

 private:
  void enrol();
  void license(const governor::testing::Terms& terms);
  [[nodiscard]] std::vector<Byte> history(ByteView attestation, const Asking& how);
  [[nodiscard]] std::vector<Byte> range(std::size_t beacon, const Asking& how);

  governor::OrderParts enrolment_;
  std::vector<Byte> receipt_;
  governor::LeafParts leaf_;
  std::optional<governor::OrderParts> transfer_;
  std::vector<Byte> transfer_receipt_;
  unsigned asked_ = 0;
};

/// An owner with one sealed file under a policy.
struct DataOwner {
  explicit DataOwner(const std::string& policy);

  /// Evaluates and logs a request, as `gate seal release` does.
  [[nodiscard]] Outcome<ReleaseAnswer> answer(ByteView request, UnixMillis now,
                                              std::vector<Byte> challenge = {});

  OwnerKey key;
  FoundHeader header;
  std::vector<Byte> sealed;  ///< The sealed file, whose content is the text "data".
  std::vector<Byte> log;
  crypto::SeededRandom random{5};
};

/// A ZoneOf that uses the borders in data/.
[[nodiscard]] Outcome<std::optional<geo::Zone>> shipped_zone(const ReleasePolicy& policy);

}  // namespace daymark::sealing::testing
