#include "daymark/node/pod_devices.h"

#include <filesystem>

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

namespace {

/// Removes a last word of `least` to `most` of these characters, and returns whether there was one.
bool remove_pod_suffix(std::string_view& name, std::string_view characters, std::size_t least,
                       std::size_t most) {
  const std::size_t hyphen = name.find_last_not_of(characters);
  if (hyphen == std::string_view::npos || hyphen == 0 || name[hyphen] != '-') return false;
  const std::size_t length = name.size() - hyphen - 1;
  if (length < least || length > most) return false;
  name = name.substr(0, hyphen);
  return true;
}

}  // namespace

std::map<std::string, std::string> pod_names(const std::string& logs) {
  std::map<std::string, std::string> out;
  std::error_code failed;
  for (std::filesystem::directory_iterator at(logs, failed), end; !failed && at != end;
       at.increment(failed)) {
    std::string name = at->path().filename().string();
    const std::size_t first = name.find('_');
    const std::size_t last = name.rfind('_');
    if (first == last) continue;
    name[first] = '/';
    out[name.substr(last + 1)] = name.substr(0, last);
  }
  return out;
}

std::string workload_of(std::string_view pod) {
  // Generated names have no vowels and none of 0, 1 and 3. A Deployment's hash has fewer letters.
  constexpr std::string_view generated = "bcdfghjklmnpqrstvwxz2456789";
  constexpr std::string_view template_hash = "bcdf456789";
  constexpr std::string_view digits = "0123456789";
  const bool is_generated = remove_pod_suffix(pod, generated, 5, 5);
  // A number is the index in a StatefulSet or Job, or the minute for which a CronJob was scheduled.
  if (!is_generated || !remove_pod_suffix(pod, template_hash, 6, 10))
    remove_pod_suffix(pod, digits, 1, 10);
  return std::string(pod);
}

usage::JobLabel with_pod(usage::JobLabel label, std::string_view pod) {
  const std::size_t slash = pod.find('/');
  if (slash == std::string_view::npos) return label;
  label.account = label.pod_namespace = pod.substr(0, slash);
  label.workload = workload_of(pod.substr(slash + 1));
  return label;
}

}  // namespace daymark::node
