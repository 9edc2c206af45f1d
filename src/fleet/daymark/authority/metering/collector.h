// Keeps the usage history up to date. It reads stored attestations in the background, so hosts do
// not wait for it, and it does not matter which replica received them.
#pragma once

#include "daymark/authority/authority.h"
#include "daymark/authority/metering/tally.h"

namespace daymark::authority::metering {

// The errors of all functions are those of Records, and errc::cbor_* for a damaged document.

[[nodiscard]] Outcome<History> load_history(Records& records);
[[nodiscard]] Outcome<std::map<ChipId, Tally>> load_tallies(Records& records,
                                                            std::span<const ChipRecord> chips);

/// Only one may run on a store at a time. Not thread-safe.
class Collector {
 public:
  /// As ServerOptions::peak_of_model.
  using PeakOfModel = std::function<double(const std::string& model)>;

  Collector(Authority& authority, PeakOfModel peak_of, std::uint64_t page_size = 1024)
      : authority_(authority), peak_of_(std::move(peak_of)), page_size_(page_size) {}

  /// Counts the next page of GPUs in one transaction, so a restart counts nothing twice. After the
  /// last page it does nothing for 30 seconds, or for 3 ms per GPU if that is longer.
  [[nodiscard]] Outcome<void> step();
  /// Counts all pages at once, without regard to that pause.
  [[nodiscard]] Outcome<void> count_all();

 private:
  /// The progress of one pass over the fleet.
  struct Pass {
    std::uint64_t next_slot = 0;
    std::optional<UnixMillis> slowest;  ///< The least `counted_until` of the GPUs in contact.
    UnixMillis newest;                  ///< The greatest of all GPUs.
    std::map<std::string, double> peaks;
  };

  /// Returns the tallies that have changed.
  [[nodiscard]] Outcome<std::vector<Document>> count(std::span<const ChipRecord> chips,
                                                     History& history);
  [[nodiscard]] Outcome<Report> report_of(const ChipRecord& chip, const Document& attestation,
                                          const Tally& tally);

  Authority& authority_;
  PeakOfModel peak_of_;
  std::uint64_t page_size_;
  Pass pass_;
  UnixMillis finished_at_;
  Millis pause_;
};

}  // namespace daymark::authority::metering
