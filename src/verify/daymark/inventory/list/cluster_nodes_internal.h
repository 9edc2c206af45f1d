// Collects the nodes that Slurm or Kubernetes reports, and turns them into entries and notes.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/inventory/list/read_list.h"

namespace daymark::census::internal {

inline constexpr std::uint32_t node_devices_max = 1024;
/// No server holds more accelerators than this, apart from small inference chips.
inline constexpr std::uint32_t node_devices_usual_max = 20;
inline constexpr std::size_t cluster_nodes_max = 1'000'000;

/// Something about a node's count that the user should know. Each becomes one note for the list.
enum class NodeFinding : std::uint8_t {
  slices_converted,  ///< The number of devices was worked out from slices or shares.
  slices_uncounted,  ///< The node has slices or shares of an unknown number of devices.
  count_missing,     ///< The node has accelerators, but no resource says how many.
  count_unusual,     ///< The count is so high that it may be one of slices.
  counts_differ,     ///< Two sources state different numbers.
  unknown_resource,  ///< A resource may be an accelerator.
  other_resource,    ///< A resource is unknown, but is unlikely to be an accelerator.
  dies_combined,     ///< The scheduler counts each die of a card.
  unhealthy,         ///< Fewer devices are allocatable than exist.
  column_cut,        ///< A value fills its column, so its end may be missing.
};

/// The physical accelerators of one node.
struct NodeDevices {
  struct Group {
    std::string vendor;
    std::string model;
    std::uint32_t count = 0;

    friend auto operator<=>(const Group&, const Group&) = default;
  };

  struct Remark {
    NodeFinding finding = NodeFinding::slices_converted;
    std::string resource;
    std::uint64_t amount = 0;
  };

  std::vector<Group> groups;
  std::vector<Remark> remarks;
  /// True if the node has accelerators that are not in `groups`.
  bool has_uncounted = false;

  /// Adds to the group with the same vendor and model. A count of 0 is ignored.
  void add(std::string_view vendor, std::string_view model, std::uint32_t count);
  void remark(NodeFinding finding, std::string_view resource, std::uint64_t amount = 0);
  /// Converts dies to cards, and leaves out vGPUs. Call it once, after the last add().
  void count_cards();
  [[nodiscard]] std::uint64_t total() const;

  [[nodiscard]] bool has_accelerators() const { return has_uncounted || !groups.empty(); }
};

/// A line or item that describes one node, or several equal nodes.
struct NodeRow {
  std::uint64_t line = 0;
  std::string_view text;  ///< It is shown if the row is skipped.
  std::vector<std::string> names;
  std::string_view cluster;  ///< It tells nodes with the same name apart. It may be empty.
  std::string_view status;
  std::shared_ptr<const NodeDevices> devices;
};

/// Counts a node once, however often it is listed. If its rows disagree, the greater count is used.
class ClusterNodes {
 public:
  /// `out` must outlive the object.
  explicit ClusterNodes(ParsedList& out) : out_(out) {}

  /// Uses or skips the row. The caller counts it as read. Errors: errc::census_nodes_max.
  [[nodiscard]] Outcome<void> add(const NodeRow& row);

  /// Writes the entries and notes. A host is named NODE@CLUSTER, except in a Kubernetes list,
  /// where that is done only if two nodes have the same name.
  void finish();

  [[nodiscard]] InputSummary& summary() { return out_.summary; }

  [[nodiscard]] const std::string& file() const { return out_.list.file; }

 private:
  struct Node {
    std::uint64_t line = 0;
    std::string name;
    std::string cluster;
    std::string status;
    std::shared_ptr<const NodeDevices> devices;
    bool has_conflict = false;
  };

  struct Tally {
    std::uint64_t nodes = 0;
    std::uint64_t amount = 0;
    std::string first_node;
    std::set<std::string> resources;
  };

  void tally(const NodeDevices& devices, std::string_view node, std::size_t nodes);
  void write_entries(const Node& node, const std::string& host);
  void write_notes();

  ParsedList& out_;
  std::vector<Node> nodes_;
  std::map<std::string, std::size_t> index_;  ///< By NAME@CLUSTER in lower case.
  std::map<NodeFinding, Tally> tallies_;
};

// Interprets the extended resources and annotations that device plugins give a Kubernetes node.

enum class ResourceRole : std::uint8_t {
  unrelated,  ///< Network interfaces, virtual machines and the like.
  unknown,
  device,  ///< One unit is one accelerator, unless the node's labels say that they are shared.
  slice,   ///< One unit is a slice or a share of an accelerator.
  cores,   ///< It measures the compute of accelerators.
  memory,  ///< It measures their memory, or something else that does not reveal their number.
};

struct ResourceMeaning {
  ResourceRole role = ResourceRole::unknown;
  /// It is empty for a scheduler that offers the accelerators of any vendor.
  std::string_view vendor = {};
  std::string model = {};  ///< It is empty unless the resource's name contains one.
  /// For ResourceRole::cores, the units that one accelerator has, or 0 if that depends on the
  /// model.
  std::uint32_t units_per_device = 0;
};

/// `resource` is a name such as "nvidia.com/gpu" or "huawei.com/Ascend910B3-memory".
[[nodiscard]] ResourceMeaning meaning_of_resource(std::string_view resource);

/// Parses a quantity such as "8" or "1k". Returns nothing for a fraction or another suffix.
[[nodiscard]] std::optional<std::uint32_t> parse_resource_quantity(std::string_view text);

/// A physical device, as HAMi or Volcano registers it in an annotation.
struct RegisteredDevice {
  std::string id;
  std::string model;
};

/// Returns the vendor if the annotation lists devices, as "hami.io/node-nvidia-register" does. The
/// result is an empty string if the vendor is unknown.
[[nodiscard]] std::optional<std::string_view> vendor_of_register(std::string_view annotation);

/// Reads a JSON array, or records of the form "ID,SHARES,MEMORY,…" with colons between them.
/// Returns nothing if the value is malformed.
[[nodiscard]] std::optional<std::vector<RegisteredDevice>> parse_register(std::string_view value);

}  // namespace daymark::census::internal
