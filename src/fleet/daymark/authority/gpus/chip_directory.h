// Finds GPUs by serial number, by "host/name" or by a prefix of the chip ID.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "daymark/authority/protocol/chip_details.h"
#include "daymark/authority/storage/records.h"

namespace daymark::authority {

class Authority;

/// Returns the suspension that a GPU serves now or will serve next. A GPU that reports being
/// suspended is believed over the forecast of its yearly limit.
using SuspensionLookup =
    std::function<Outcome<std::optional<SuspensionSpan>>(const ChipId&, bool reports_suspended)>;

inline constexpr std::size_t name_size_max = 63;
/// The most GPUs in one report of names, and in one answer to a search.
inline constexpr std::size_t named_chips_max = 256;
inline constexpr std::size_t id_prefix_min = 4;

/// True for 1 to name_size_max ASCII letters, digits, dots, hyphens and underscores.
[[nodiscard]] bool is_plain_name(std::string_view text);

enum class Membership : std::uint8_t { waiting, enrolled, released };

inline constexpr std::array<std::string_view, 3> membership_names{"waiting", "enrolled",
                                                                  "released"};

struct ChipEntry {
  ChipId chip;
  std::string model;
  std::string serial;
  Membership state = Membership::enrolled;
  std::string credential;  ///< The ID of the credential that brought the GPU, if it is known.
  ChipDetails details;

  /// "host/gpu0", or empty if the host has not reported the name.
  [[nodiscard]] std::string label() const {
    return details.host.empty() ? std::string() : details.host + "/" + details.name;
  }
};

/// Sets the fields "host", "name", "suspension", "denial" and "denial_terms" of a JSON object, and
/// "gate_opening" if there was one.
void add_details(const ChipDetails& details, nlohmann::ordered_json& out);

struct NameReport {
  std::string host;
  std::map<ChipId, std::string> names;
  std::optional<GateOpening> gate_opening = {};
};

/// Errors: errc::json_malformed, naming the field.
[[nodiscard]] Outcome<NameReport> parse_name_report(std::string_view json);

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
