// Reads NetBox exports, in which hosts are devices and their GPUs are inventory items or modules.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_set>

#include "daymark/inventory/list/model_kind.h"
#include "daymark/inventory/list/read_list.h"

namespace daymark::census::internal {

/// Reads responses of the REST or GraphQL API. If the first item is not NetBox's, it returns false
/// and leaves `out` unchanged. Errors: errc::json_malformed, errc::census_pages and those of
/// NetboxCollector::add().
[[nodiscard]] Outcome<bool> read_netbox_json(std::string_view text, const ReadOptions& options,
                                             ParsedList& out);

enum class NetboxField : std::uint8_t {
  id,
  name,
  device,  ///< The device that contains the object.
  bay,
  role,
  vendor,
  part,  ///< The part ID of an inventory item, or the type of a module.
  type,  ///< The type of a device.
  description,
  serial,
  uuid,
  site,
  rack,
  status,
  gpu_count,  ///< A custom field of a device, like the next one.
  gpu_model,
};

inline constexpr std::size_t netbox_field_count = 16;

/// A device, an inventory item or a module, from either export format.
struct NetboxObject {
  std::uint64_t line = 0;
  bool is_device = false;
  std::array<std::string, netbox_field_count> texts = {};

  [[nodiscard]] std::string& operator[](NetboxField field) {
    return texts.at(static_cast<std::size_t>(field));
  }

  [[nodiscard]] const std::string& operator[](NetboxField field) const {
    return texts.at(static_cast<std::size_t>(field));
  }

  /// Returns a hash that is equal for two copies of the object.
  [[nodiscard]] std::uint64_t identity() const;
};

/// Turns objects into entries. It uses or skips each one, and the caller counts it as read.
class NetboxCollector {
 public:
  NetboxCollector(const ReadOptions& options, ParsedList& out) : options_(options), out_(out) {}

  /// Errors: errc::census_rounded, errc::census_count.
  [[nodiscard]] Outcome<void> add(const NetboxObject& object);

  /// Sets the kind and format of the list, and explains a list without GPUs.
  void finish();

 private:
  [[nodiscard]] Outcome<void> add_device(const NetboxObject& object);
  [[nodiscard]] Outcome<void> add_accelerator(const NetboxObject& object);
  [[nodiscard]] bool is_accelerator(const NetboxObject& object);
  [[nodiscard]] ItemKind kind_of(const NetboxObject& object, NetboxField field);
  void append(Entry entry, std::string chassis = {});
  void drop_servers_with_listed_gpus();
  void skip(SkipReason reason, const NetboxObject& object);

  const ReadOptions& options_;
  ParsedList& out_;
  ItemClassifier classifier_;
  std::unordered_set<std::uint64_t> seen_;
  bool has_parts_ = false;
};

}  // namespace daymark::census::internal
