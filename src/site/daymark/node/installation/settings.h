// The settings that are fixed when an installation is created: its address, location and GPUs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::installation {

/// Selects the recording that is bundled with Daymark, wherever the program is installed.
inline constexpr std::string_view shipped_recording = "shipped";

/// One GPU of the installation, real or simulated.
struct GovernedChip {
  std::string name;  ///< Such as "gpu0". It is also the name of the GPU's directory.
  std::string model;
  std::string serial;
  /// The telemetry file to replay, shipped_recording, or empty for a real GPU.
  std::string recording;
  unsigned gpu = 0;  ///< Which GPU of the recording to replay.
  // These are as in device::Identity, and empty until the GPU was first seen with them.
  std::string uuid = {};    // NOLINT(readability-redundant-member-init)
  std::string pci = {};     // NOLINT(readability-redundant-member-init)
  std::string pci_id = {};  // NOLINT(readability-redundant-member-init)
  /// The name of the entry that meters this entry's card, or empty if this one does. Only an
  /// earlier release enrolled the dies or partitions of a card separately.
  std::string part_of = {};  // NOLINT(readability-redundant-member-init)
  unsigned devices = 1;      ///< The number of the card's dies or partitions.
  /// The card's device files, if only its driver knows them, and the UUIDs and PCI addresses of its
  /// other dies or partitions.
  std::vector<std::string> aliases = {};

  friend bool operator==(const GovernedChip&, const GovernedChip&) = default;

  [[nodiscard]] bool is_simulated() const { return !recording.empty(); }
};

/// The role in which a machine joined a fleet.
enum class NodeRole : unsigned char { host, witness, beacon, mirror };

[[nodiscard]] std::string_view name_of(NodeRole role);
[[nodiscard]] std::optional<NodeRole> duty_named(std::string_view name);

/// The fleet that this machine has joined.
struct JoinedFleet {
  NodeRole duty = NodeRole::host;
  std::string authority;  ///< URL
  std::string tls_pin;    ///< The authority's TLS pins, or empty if it is not verified by them.
  /// The services that this machine runs besides `duty`, on the following ports.
  std::vector<NodeRole> further_duties = {};
};

/// How the machines that join a fleet verify its authority's certificate.
enum class Verification : unsigned char {
  pin,
  ca_file,  ///< With the certificates in law/tls-ca.pem.
  system    ///< With the operating system's certificate authorities.
};

/// Why an installation's GPUs are simulated. Earlier releases left it unrecorded.
enum class Simulation : unsigned char { unrecorded, requested, fallback };

struct Settings {
  std::string address = "127.0.0.1";
  /// The authority's port. The witness, the mirrors and the beacon use the next four.
  std::uint16_t port = 7100;
  double latitude = 0;
  double longitude = 0;
  std::vector<GovernedChip> chips;
  /// The pin of this installation's own authority, or empty if it uses plain HTTP on loopback.
  std::string tls_pin = {};                // NOLINT(readability-redundant-member-init)
  std::optional<JoinedFleet> joined = {};  // NOLINT(readability-redundant-member-init)
  Simulation simulation = Simulation::unrecorded;
  /// The simulated GPUs that real ones have replaced. Their files stay, but their governors no
  /// longer run, and their names are not used again.
  std::vector<GovernedChip> former_chips = {};  // NOLINT(readability-redundant-member-init)
  /// The URL at which other machines reach this one's first service, if that is not its listening
  /// address. They reach its other services at the same host name, on the services' own ports.
  std::string advertised = {};
  Verification verification = Verification::pin;

  /// The witness, mirror and beacon that a joined machine runs, in the order of their ports.
  [[nodiscard]] std::vector<NodeRole> joined_services() const;

  /// The URL and the TLS pin of the authority that governs these GPUs.
  [[nodiscard]] std::string authority() const { return joined ? joined->authority : url(); }

  [[nodiscard]] const std::string& authority_pin() const {
    return joined ? joined->tls_pin : tls_pin;
  }

  /// The URL at which this machine reaches its own service whose port is `offset` above the first.
  [[nodiscard]] std::string url(unsigned offset = 0) const;
  /// The same service's address and port, such as "127.0.0.1:7104".
  [[nodiscard]] std::string endpoint(unsigned offset) const;
  /// What that service listens on, which may be a wildcard address.
  [[nodiscard]] std::string listen_endpoint(unsigned offset) const;
  /// Where other machines reach that service.
  [[nodiscard]] std::string public_url(unsigned offset = 0) const;
  [[nodiscard]] std::string public_endpoint(unsigned offset) const;

  [[nodiscard]] bool has_wildcard_address() const {
    return address == "0.0.0.0" || address == "::";
  }

  [[nodiscard]] bool listens_on_loopback() const;
};

[[nodiscard]] std::string print_settings(const Settings& settings);
/// Errors: errc::json_malformed.
[[nodiscard]] Result<Settings> parse_settings(std::string_view json);

}  // namespace daymark::installation
