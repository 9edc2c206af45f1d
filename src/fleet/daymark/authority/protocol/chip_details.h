// What the authority knows about a GPU in addition to its enrolment: its name and its restrictions.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include <nlohmann/json_fwd.hpp>

#include "daymark/authority/protocol/batch_terms.h"
#include "daymark/authority/protocol/gate_opening.h"
#include "daymark/base/units.h"

namespace daymark::authority {

/// A logged suspension that has been neither lifted nor reached its end.
struct SuspensionSpan {
  UnixMillis from;
  UnixMillis until;
  /// Set if `until` is when the yearly limit should be reached. A GPU counts only from when it sees
  /// the start, so one that was switched off may serve until this time.
  std::optional<UnixMillis> latest_end = {};
};

struct ChipDetails {
  std::string host;  ///< Self-reported by the host, like `name`. Both are empty until it reports.
  std::string name;
  std::optional<SuspensionSpan> suspension;
  std::string denial;  ///< The name of a CaseState, or empty if the GPU has no case.
  std::optional<DenialTerms> denial_terms;      ///< Set while the case is in the state `denied`.
  std::optional<SuspensionSpan> denial_period;  ///< Under the third edition, when it stops the GPU.
  GateOpenings gate_openings;                   ///< Those on the GPU's host, which may be over.
};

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

}  // namespace daymark::authority
