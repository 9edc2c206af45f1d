// A governed host in memory that asks for data, and their owner. Tests only; link
// daymark_governor_testing.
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

/// An enrolled, licensed chip whose records the host has. Its beacons stand in Frankfurt, Paris and
/// Amsterdam, and it answers as one in Frankfurt would.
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
    /// Measured a moment ago; nothing for a beacon that did not answer.
    std::array<double, 3> round_trips_ms{1, 4, 3};
    Millis ranged_ago{};
  };

  [[nodiscard]] Asked ask(const Digest& sealed, const Asking& how);

  [[nodiscard]] Asked ask(const Digest& sealed) { return ask(sealed, {}); }

  /// The chip about itself, now.
  [[nodiscard]] governor::Signed<governor::Attestation> attest(ByteView nonce);

  /// Sells the chip to another fleet, and waits until that binds.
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

  /// Judges and notes a request, as `seal release` does.
  [[nodiscard]] Outcome<ReleaseAnswer> answer(ByteView request, UnixMillis now,
                                              std::vector<Byte> challenge = {});

  OwnerKey key;
  FoundHeader header;
  std::vector<Byte> sealed;  ///< the whole file: of the text "data"
  std::vector<Byte> log;
  crypto::SeededRandom random{5};
};

/// For judge_log: with the borders that are shipped.
[[nodiscard]] Outcome<std::optional<geo::Zone>> shipped_zone(const ReleasePolicy& policy);

}  // namespace daymark::sealing::testing
