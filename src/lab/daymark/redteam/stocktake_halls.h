// Three halls full of accelerators in memory, for attacks on a stocktake: what each host hands in
// has the form and the signatures of the real program, whatever stands behind it.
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
  fresh,      ///< by its own key, for the number that is asked
  recorded,   ///< the same for another number
  home_made,  ///< by a key that somebody else than the maker certified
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
  double round_trip_ms = 0;      ///< to the hall's beacon, of whoever holds the answer's key
  bool is_mute = false;          ///< as outside confidential mode: its accelerators sign nothing
  bool is_of_yesterday = false;  ///< hands in its answer to the stocktake before
};

/// An answer's file.
using AnswerFile = std::vector<Byte>;

/// Belongs to one thread.
class StocktakeHalls {
 public:
  static constexpr std::size_t hosts_per_hall = 8;
  static constexpr std::size_t chips_per_host = 4;
  static constexpr std::size_t mute_hosts_per_hall = 2;
  /// Beacons and halls stand at one place each; a host may be proven to be so far away.
  static constexpr std::uint32_t radius_km = 100;

  explicit StocktakeHalls(std::uint64_t seed);

  /// Those of a day without attacks.
  [[nodiscard]] const std::vector<HallHost>& hosts() const { return hosts_; }

  /// What the papers say: every serial once, with its hall.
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
  std::map<std::string, crypto::SecretKey> beacons_;  ///< by hall
  stocktake::Challenge yesterday_;
  stocktake::Challenge today_;
  stocktake::ExpectedList list_;
  std::vector<HallHost> hosts_;
  std::map<std::string, device::SimulatedDevice> devices_;
};

}  // namespace daymark::redteam
