// A GPU's components, links and protection settings, as its driver reports them. A value that the
// driver does not report is an empty string, an empty list or an empty optional.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace daymark::device {

struct Firmware {
  std::string part;  ///< Such as "VBIOS" or "GSP".
  std::string version;
};

/// An active link to another GPU or to a switch.
struct Link {
  std::string kind;  ///< "nvlink" or "xgmi".
  std::string peer;  ///< "gpu", "switch" or "cpu".
  std::string pci;   ///< The PCI address of the peer.
};

/// GPUs that report the same values can reach each other's memory over links, even across hosts.
struct LinkDomain {
  std::string cluster;                  ///< In hexadecimal.
  std::optional<std::uint32_t> clique;  ///< A partition of the cluster.
};

/// The protection settings of the whole host.
struct Protection {
  std::optional<bool> confidential;     ///< Confidential computing.
  std::optional<bool> developer_mode;   ///< In this mode, confidential computing protects nothing.
  std::optional<bool> protected_pcie;   ///< Several GPUs in one confidential machine.
  std::optional<bool> encrypted_links;  ///< The same over encrypted NVLink.
};

/// The GPU's position in its rack.
struct Place {
  std::string chassis;  ///< The serial number of the chassis.
  unsigned slot = 0;
  unsigned tray = 0;
  unsigned host = 0;
  unsigned module = 0;
};

struct Inventory {
  std::string board_serial;
  std::string board_part;  ///< The board's part number.
  std::vector<Firmware> firmware;
  std::vector<Link> links;
  std::optional<LinkDomain> domain;
  std::optional<Place> place;
  std::optional<bool> partitioned;  ///< Whether it is divided into MIG instances.
  Protection protection;
};

}  // namespace daymark::device
