// Three simulated sites with GPUs, for attacks on an inventory audit. Each host's answer has the
// real format and valid signatures, whether or not the host is honest.
#pragma once

#include <cstdint>
#include <map>
#include <random>
#include <span>
#include <string>
#include <vector>

#include "daymark/device/simulated_maker.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/compare.h"

namespace daymark::redteam {

enum class ChipSignature : unsigned char {
  fresh,      ///< by its own key, for the current challenge
  recorded,   ///< by its own key, for another challenge
  home_made,  ///< by a key that the maker did not certify
  none,
};

/// One accelerator as its host shows it.
struct HallChip {
  std::string serial;  ///< on its label, and stated by the host
  std::string device;  ///< whose key signs
  ChipSignature signature = ChipSignature::fresh;
};

struct HallHost {
  std::string name;
  std::string hall;
  std::vector<HallChip> chips;
  double round_trip_ms = 0;      ///< between the site's beacon and the holder of the answer's key
  bool is_mute = false;          ///< its GPUs cannot sign, as outside confidential mode
  bool is_of_yesterday = false;  ///< submits its answer to the previous audit
};

/// An answer's file.
using AnswerFile = std::vector<Byte>;

/// Belongs to one thread.
class StocktakeHalls {
 public:
  static constexpr std::size_t hosts_per_hall = 8;
  static constexpr std::size_t chips_per_host = 4;
  static constexpr std::size_t mute_hosts_per_hall = 2;
  /// Each site and beacon has one location. A host must be proven to be within this distance.
  static constexpr std::uint32_t radius_km = 100;

  explicit StocktakeHalls(std::uint64_t seed);

  /// The hosts as they are without any attack.
  [[nodiscard]] const std::vector<HallHost>& hosts() const { return hosts_; }

  /// The inventory list, which has every serial number once, with its site.
  [[nodiscard]] const stocktake::ExpectedList& list() const { return list_; }

  /// One window ago, or today.
  enum class Day : unsigned char { yesterday, today };

  [[nodiscard]] AnswerFile answer(const HallHost& host, Day day);

  /// `before` may be null.
  [[nodiscard]] stocktake::StocktakeResult judge(std::span<const AnswerFile> answers,
                                                 const stocktake::ExpectedList& list, Day day,
                                                 const stocktake::StocktakeResult* before) const;

 private:
  void add_hall(const stocktake::Site& hall);
  void add_chip(HallHost& host, ChipSignature signature);
  [[nodiscard]] const stocktake::Challenge& challenge_of(Day day) const;
  [[nodiscard]] const device::SimulatedDevice& device(const HallChip& chip);
  [[nodiscard]] Digest draw();
  [[nodiscard]] std::vector<stocktake::BeaconReceipt> receipts_for(const HallHost& host,
                                                                   const crypto::PublicKey& key,
                                                                   const Digest& statement,
                                                                   Day day) const;

  std::mt19937_64 random_;
  device::SimulatedMaker maker_;
  device::SimulatedMaker stranger_;
  evidence::NvidiaVerifier verifier_;
  std::map<std::string, crypto::SecretKey> beacons_;  ///< by site
  stocktake::Challenge yesterday_;
  stocktake::Challenge today_;
  stocktake::ExpectedList list_;
  std::vector<HallHost> hosts_;
  std::map<std::string, device::SimulatedDevice> devices_;
};

}  // namespace daymark::redteam
