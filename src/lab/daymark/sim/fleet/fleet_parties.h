// What every simulated fleet has in common: a charter, and the parties, logs, witnesses and beacons
// that it names, with their private keys. SmallFleet, the fleet twin and the renewal benchmarks
// are built on it.
#pragma once

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/authority/orders/publisher.h"
#include "daymark/crypto/key_file.h"
#include "daymark/governor/client.h"
#include "daymark/order/charter/charter_spec.h"
#include "daymark/order/draft.h"
#include "daymark/sim/fleet/fleet_chip.h"
#include "daymark/sim/fleet/fleet_witness.h"

namespace daymark::sim {

/// 2027-03-01T00:00:00Z, the date at which simulations start.
inline constexpr UnixMillis simulation_start{1'803'859'200'000};

/// Two witnesses form a quorum. All but the first are also mirrors.
inline constexpr std::array<std::string_view, 3> witness_names{"north", "east", "west"};

struct PartiesPlan {
  std::string charter_name = "A simulated fleet";
  order::Edition edition = order::Edition::second;
  /// The other parties are always "owner", "maker" and "authority".
  std::vector<std::string_view> regulators{"regulator"};
  bool spare_keys = false;  ///< Gives each party a second key, called NAME-spare.
  bool standby = false;     ///< Adds a second log, for a standby authority.
  /// Adjusts the charter before it is created. May be empty.
  std::function<void(order::CharterSpec& spec)> adjust = nullptr;
};

/// Not thread-safe.
class FleetParties {
 public:
  /// Draws all keys from `random`, so a seed reproduces the fleet. `clock` and `random` must
  /// outlive the result. Errors: those of order::charter_new.
  [[nodiscard]] static Outcome<std::unique_ptr<FleetParties>> create(const PartiesPlan& plan,
                                                                     Clock& clock, Random& random);

  FleetParties(const FleetParties&) = delete;
  FleetParties& operator=(const FleetParties&) = delete;
  FleetParties(FleetParties&&) = delete;
  FleetParties& operator=(FleetParties&&) = delete;
  ~FleetParties() = default;

  [[nodiscard]] const order::Charter& charter() const { return charter_; }

  [[nodiscard]] const std::vector<Byte>& encoded_charter() const { return encoded_; }

  /// Makes the parties draft and sign under another charter. Errors: those of parse_charter.
  [[nodiscard]] Outcome<void> set_charter(std::vector<Byte> encoded);

  /// `name` must be the name of a party, log, witness or beacon of this fleet.
  [[nodiscard]] const crypto::KeyPair& keys(std::string_view name) const;

  /// The signing key of each log: the primary's first, then the standby's.
  [[nodiscard]] const std::vector<tlog::NoteSigner>& logs() const { return logs_; }

  /// Four beacons around Singapore, in the order of the charter.
  [[nodiscard]] std::vector<FleetBeacon>& beacons() { return beacons_; }

  /// `name` must be one of witness_names.
  [[nodiscard]] FleetWitness& witness(std::string_view name);
  /// Returns the function through which an authority reaches the witnesses of this object.
  [[nodiscard]] authority::AskWitness witness_client();

  [[nodiscard]] Outcome<order::OrderFile> draft(const order::DraftRequest& request);
  [[nodiscard]] Outcome<void> sign(order::OrderFile& file, std::string_view party) const;

  /// Runs the chip's side of enrolment, and returns the content of the order that enrols it, with
  /// the maker's voucher and the owner's consent. Errors: those of the governor.
  [[nodiscard]] Outcome<std::vector<Byte>> enrolment_content(governor::Client& chip,
                                                             const crypto::PublicKey& key) const;

 private:
  explicit FleetParties(Random& random) : random_(random) {}

  [[nodiscard]] const crypto::KeyPair& generate_keys(std::string_view name);
  [[nodiscard]] tlog::NoteSigner generate_signer(std::string_view name);
  void add_parties(const PartiesPlan& plan, order::CharterSpec& spec);
  void add_log(std::string_view name, order::CharterSpec& spec);
  [[nodiscard]] Outcome<void> add_witness(std::string_view name, Clock& clock,
                                          order::CharterSpec& spec);
  void add_beacons(order::CharterSpec& spec);

  Random& random_;
  std::map<std::string, crypto::KeyPair, std::less<>> keys_;
  std::vector<Byte> encoded_;
  order::Charter charter_;  ///< Points into encoded_.
  std::vector<tlog::NoteSigner> logs_;
  std::map<std::string, std::unique_ptr<FleetWitness>> witnesses_;  ///< Keyed by URL.
  std::vector<FleetBeacon> beacons_;
};

}  // namespace daymark::sim
