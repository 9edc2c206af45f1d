// Finds GPUs by serial number, by "host/name" or by a prefix of the chip ID.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/authority/protocol/chip_details.h"
#include "daymark/authority/storage/records.h"

namespace daymark::authority {

class Authority;

/// Returns the suspension that a GPU serves now or will serve next. A GPU that reports being
/// suspended is believed over the forecast of its yearly limit.
using SuspensionLookup =
    std::function<Outcome<std::optional<SuspensionSpan>>(const ChipId&, bool reports_suspended)>;

/// The functions need the authority's lock. Their errors are those of Records.
class ChipDirectory {
 public:
  explicit ChipDirectory(Authority& authority) : authority_(authority) {}

  /// Does nothing if the GPU already has this name.
  [[nodiscard]] Outcome<void> set_name(const ChipId& chip, const std::string& label);

  [[nodiscard]] Outcome<void> record_gate_opening(const ChipId& chip, const GateOpening& opening);

  /// Nothing if the GPU is neither enrolled nor waiting to be enrolled.
  [[nodiscard]] Outcome<std::optional<ChipEntry>> entry(const ChipId& chip);
  [[nodiscard]] Outcome<ChipDetails> details(const ChipId& chip);

  /// The GPUs with this serial number, "host/name" or chip ID prefix. Both searches return GPUs in
  /// the order of their enrolment, with the waiting ones last. They return more than
  /// named_chips_max entries if the result may be incomplete.
  [[nodiscard]] Outcome<std::vector<ChipEntry>> find(const std::string& text);
  [[nodiscard]] Outcome<std::vector<ChipEntry>> of_host(const std::string& host);

 private:
  [[nodiscard]] Outcome<std::vector<ChipEntry>> entries(const std::vector<ChipId>& chips);
  [[nodiscard]] Outcome<std::optional<SuspensionSpan>> suspension_of(const ChipId& chip);
  [[nodiscard]] Outcome<GateOpenings> gate_openings(const ChipId& chip);

  Authority& authority_;
  /// It is read for the first suspended GPU, and serves the others.
  SuspensionLookup suspensions_;
};

}  // namespace daymark::authority
