// The denials that follow from the logged findings under the third edition (PROTOCOL §14.5).
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "daymark/authority/orders/standing_restrictions.h"
#include "daymark/base/mutex.h"

namespace daymark::authority {

/// Denials by the chip that they name. No chip means the whole fleet.
using LoggedDenials = std::map<std::optional<ChipId>, std::vector<LoggedRestriction>>;

/// Adds the denials among the findings after the first `count`, and raises `count`. A finding from
/// before the third edition counts only if its case was still denying its GPU under the last
/// charter of an earlier edition. Errors: those of the records.
[[nodiscard]] Outcome<void> read_denials(Records& records, const CharterChain& charters,
                                         std::uint64_t& count, LoggedDenials& out);

/// Keeps the result of read_denials in memory. Thread-safe if the records are.
class DenialIndex {
 public:
  /// Reads the new findings, which another replica may have stored. It does nothing until a charter
  /// of the third edition is in force.
  [[nodiscard]] Outcome<void> refresh(Records& records, const CharterChain& charters,
                                      UnixMillis now);

  /// The fleet's denials and those of the chip, including the ones that have ended.
  [[nodiscard]] std::vector<LoggedRestriction> of(const std::optional<ChipId>& chip) const;
  [[nodiscard]] std::vector<ChipId> named() const;
  /// When the latest finding was decided, or 0.
  [[nodiscard]] UnixMillis latest_decided() const;
  /// Rises with every finding that it reads.
  [[nodiscard]] std::uint64_t revision() const;

 private:
  mutable Mutex mutex_;
  std::uint64_t count_ DAYMARK_GUARDED_BY(mutex_) = 0;
  LoggedDenials denials_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace daymark::authority
