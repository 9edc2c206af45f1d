#include "daymark/node/pod_devices.h"

#include "daymark/base/json.h"

namespace daymark::node {

namespace {

/// The IDs are grouped by NUMA node.
Outcome<void> add_device_entry(const JsonNode& entry, std::map<std::string, PodDevices>& out) {
  DAYMARK_TRY(const JsonNode uid_field, entry.at("PodUID"));
  DAYMARK_TRY(const std::string uid, uid_field.text());
  DAYMARK_TRY(const JsonNode resource_field, entry.at("ResourceName"));
  DAYMARK_TRY(const std::string resource, resource_field.text());
  DAYMARK_TRY(const JsonNode groups_field, entry.at("DeviceIDs"));
  DAYMARK_TRY(const std::vector<JsonNode::Field> groups, groups_field.fields());
  for (const auto& [node, group] : groups) {
    DAYMARK_TRY(const std::vector<std::string> ids, group.texts());
    for (const std::string& id : ids)
      out[uid].insert({resource, id});
  }
  return {};
}

}  // namespace

std::string physical_id(const PodDevice& device) {
  return device.id.substr(0, device.id.find("::"));
}

Outcome<std::map<std::string, PodDevices>> read_device_checkpoint(std::string_view json) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(json, {"checkpoint"}));
  DAYMARK_TRY(const JsonNode data, document.root().at("Data"));
  std::map<std::string, PodDevices> out;
  const std::optional<JsonNode> list = data.find("PodDeviceEntries");
  if (!list || list->is_null()) return out;
  DAYMARK_TRY(const std::vector<JsonNode> entries, list->items());
  for (const JsonNode& entry : entries)
    DAYMARK_CHECK(add_device_entry(entry, out));
  return out;
}

}  // namespace daymark::node
