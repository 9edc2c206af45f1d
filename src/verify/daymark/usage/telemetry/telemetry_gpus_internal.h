// Tells the GPUs of a recording apart, for all formats.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "daymark/base/result.h"

namespace daymark::usage::internal {

/// What one row or series says about its GPU. Any member may be empty.
struct GpuLabels {
  /// The UUID of a MIG instance is ignored if there is an index or an address, so that all
  /// instances belong to their GPU.
  std::string_view uuid = {};
  std::string_view host = {};
  std::optional<unsigned> index = {};  ///< For Ascend, the NPU ID.
  std::optional<unsigned> chip = {};   ///< The chip on an Ascend card.
  std::string_view address = {};       ///< A PCI address, or any other name within the host.
  std::string_view model = {};
  bool is_second_die = false;  ///< The tool says that the previous index has the first die.
};

/// Identifies a GPU by its UUID, or else by its host and its index or address. Not thread-safe.
class GpuRegistry {
 public:
  /// Returns the GPU's handle. Handles count from 0 in the order of first appearance.
  /// Errors: errc::telemetry_gpus.
  [[nodiscard]] Result<unsigned> identify(const GpuLabels& labels);

  [[nodiscard]] std::size_t size() const { return gpus_.size(); }

  /// The number that users see, for each handle. It is the index if all indexes differ. Otherwise
  /// the GPUs are numbered from 0, by host and then by index.
  [[nodiscard]] std::vector<unsigned> numbers() const;

  [[nodiscard]] std::optional<unsigned> index(unsigned handle) const {
    return gpus_.at(handle).index;
  }

  [[nodiscard]] bool has_uuid(unsigned handle) const { return !gpus_.at(handle).uuid.empty(); }

  [[nodiscard]] bool has_host(unsigned handle) const { return !gpus_.at(handle).host.empty(); }

  /// False if nothing in the recording tells this GPU from the others of its host.
  [[nodiscard]] bool is_labelled(unsigned handle) const { return gpus_.at(handle).is_labelled; }

  [[nodiscard]] std::string model(unsigned handle) const;

  /// The first GPU that is a vGPU, or a MIG instance of an unknown GPU.
  [[nodiscard]] std::optional<unsigned> first_share() const;

  /// Replaces the dies of each card with one GPU, and returns the new handle for each old one. No
  /// GPU can be identified afterwards.
  [[nodiscard]] std::vector<unsigned> merge_dies();

  /// A name that is safe to print, such as "GPU 3" or "node2 GPU 3".
  [[nodiscard]] std::string name(unsigned handle) const;

 private:
  struct Gpu {
    std::string uuid;
    std::string host;
    std::optional<unsigned> index;
    std::optional<unsigned> chip;
    std::string address;
    std::string model;
    bool shares_place = false;  ///< Another GPU has the same host and index.
    bool is_second_die = false;
    bool is_labelled = false;
  };

  [[nodiscard]] Result<unsigned> find_or_add(const GpuLabels& labels, const std::string& uuid);

  std::vector<Gpu> gpus_;
  std::unordered_map<std::string, unsigned> by_uuid_;
  std::unordered_map<std::string, unsigned> by_place_;
};

}  // namespace daymark::usage::internal
