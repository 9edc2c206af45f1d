// What was decided when an installation was made: its address, its place and its chips.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::installation {

/// Replays the telemetry that Daymark ships, wherever the program lies.
inline constexpr std::string_view shipped_recording = "shipped";

/// One accelerator and what stands beside it.
struct GovernedChip {
  std::string name;  ///< "gpu0": of its folder, and for people
  std::string model;
  std::string serial;
  std::string recording;  ///< file of telemetry that its meter replays; shipped_recording; or none
  unsigned gpu = 0;       ///< whose samples of it

  [[nodiscard]] bool is_simulated() const { return !recording.empty(); }
};

/// What a machine does for a fleet that it joined.
enum class NodeRole : unsigned char { host, witness, beacon };

[[nodiscard]] std::string_view name_of(NodeRole duty);
[[nodiscard]] std::optional<NodeRole> duty_named(std::string_view name);

/// The fleet of another installation, for one that joined it.
struct JoinedFleet {
  NodeRole duty = NodeRole::host;
  std::string authority;  ///< URL
  std::string tls_pin;    ///< by which it is known; empty: plain HTTP, on this machine
};

struct Settings {
  std::string address = "127.0.0.1";
  /// The authority's port; witness, mirrors and beacon have the next four.
  std::uint16_t port = 7100;
  double latitude = 0;
  double longitude = 0;
  std::vector<GovernedChip> chips;
  /// The pin of the own authority's certificate; empty: it speaks plain HTTP, on loopback.
  std::string tls_pin = {};                // NOLINT(readability-redundant-member-init)
  std::optional<JoinedFleet> joined = {};  // NOLINT(readability-redundant-member-init)

  /// URL of the authority that these chips obey, and its pin.
  [[nodiscard]] std::string authority() const { return joined ? joined->authority : url(); }

  [[nodiscard]] const std::string& authority_pin() const {
    return joined ? joined->tls_pin : tls_pin;
  }

  /// URL of the part whose port is so far after the authority's.
  [[nodiscard]] std::string url(unsigned offset = 0) const;
  /// "127.0.0.1:7104"
  [[nodiscard]] std::string endpoint(unsigned offset) const;
};

[[nodiscard]] std::string print_settings(const Settings& settings);
/// Errors: errc::json_malformed.
[[nodiscard]] Result<Settings> parse_settings(std::string_view json);

}  // namespace daymark::installation
