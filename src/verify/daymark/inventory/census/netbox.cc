// Reads NetBox exports, in which hosts are devices and their GPUs are inventory items or modules.
#include <array>

#include <fmt/format.h>

#include "daymark/base/named_table.h"
#include "daymark/inventory/census/readers_internal.h"
#include "daymark/inventory/census/vocabulary.h"

namespace daymark::census::internal {

namespace {

/// An inventory item or a module, from either export format.
struct NetboxPart {
  std::uint64_t line = 0;
  std::string host;
  std::string name;
  std::string role;
  std::string vendor;
  std::string part;  ///< The type of a module, or the part number of an inventory item.
  std::string description;
  std::string serial;
  std::string uuid;
  std::string status;
};

/// Returns the first field that names a GPU type, or else the first that is not empty.
std::string model_of(const NetboxPart& part) {
  for (const std::string* text : {&part.part, &part.name, &part.description})
    if (!type_of(*text).empty()) return *text;
  return part.part.empty() ? part.name : part.part;
}

void take_part(const NetboxPart& part, const ReadOptions& options, ParsedList& out) {
  const std::string words =
      fmt::format("{} {} {} {}", part.role, part.part, part.name, part.description);
  if (!options.every_line && !names_accelerator(words)) {
    return pass_over(out, part.line, part.name.empty() ? part.part : part.name);
  }
  Entry entry;
  entry.line = part.line;
  entry.facts[Fact::vendor] = part.vendor;
  entry.facts[Fact::model] = model_of(part);
  entry.facts[Fact::serial] = unformatted(part.serial);
  entry.facts[Fact::uuid] = part.uuid;
  entry.facts[Fact::host] = part.host;
  entry.facts[Fact::status] = part.status;
  if (!entry.is_named() && part.host.empty()) return pass_over(out, part.line, part.name);
  out.list.entries.push_back(std::move(entry));
}

enum PartColumn : std::size_t {
  part_device,
  part_serial,
  part_type,
  part_name,
  part_role,
  part_vendor,
  part_description,
  part_uuid,
  part_status
};

std::vector<Column> part_columns() {
  return {{{"device"}},
          {{"serial_number", "serial"}},
          {{"part_id", "module_type"}},
          {{"name", "module_bay"}, false},
          {{"role"}, false},
          {{"manufacturer"}, false},
          {{"description"}, false},
          {{"uuid", "gpu_uuid", "cf_uuid", "cf_gpu_uuid"}, false},
          {{"status"}, false}};
}

Outcome<void> read_parts(NamedTable& table, const ReadOptions& options, ParsedList& out) {
  while (true) {
    DAYMARK_TRY(const bool more, table.next());
    if (!more) return {};
    const auto cell = [&](PartColumn column) { return clean_value(table.cell(column)); };
    take_part({.line = table.line(),
               .host = cell(part_device),
               .name = cell(part_name),
               .role = cell(part_role),
               .vendor = cell(part_vendor),
               .part = cell(part_type),
               .description = cell(part_description),
               .serial = cell(part_serial),
               .uuid = cell(part_uuid),
               .status = cell(part_status)},
              options, out);
  }
}

enum DeviceColumn : std::size_t {
  device_name,
  device_site,
  device_role,
  device_type,
  device_rack,
  device_status
};

std::vector<Column> device_columns() {
  return {{{"name"}},
          {{"site"}},
          {{"role", "device_role"}},
          {{"type", "device_type"}},
          {{"rack", "rack_name"}, false},
          {{"status"}, false}};
}

void take_device(std::uint64_t line, const std::array<std::string, 4>& words, ParsedList& out) {
  if (words[0].empty()) return pass_over(out, line, "a device without a name");
  Entry entry;
  entry.line = line;
  entry.count = 0;
  entry.facts[Fact::host] = words[0];
  entry.facts[Fact::site] = words[1];
  entry.facts[Fact::rack] = words[2];
  entry.facts[Fact::status] = words[3];
  out.list.entries.push_back(std::move(entry));
}

Outcome<void> read_devices(NamedTable& table, ParsedList& out) {
  while (true) {
    DAYMARK_TRY(const bool more, table.next());
    if (!more) return {};
    take_device(table.line(),
                {clean_value(table.cell(device_name)), clean_value(table.cell(device_site)),
                 clean_value(table.cell(device_rack)), clean_value(table.cell(device_status))},
                out);
  }
}

/// Returns the first of these fields that has a value.
std::string first_of(const JsonItem& item, std::initializer_list<std::string_view> paths) {
  for (const std::string_view path : paths)
    if (std::string text = clean_value(item.at(path)); !text.empty()) return text;
  return {};
}

}  // namespace

Outcome<bool> read_netbox_table(std::string_view text, const ReadOptions& options,
                                ParsedList& out) {
  NamedTable parts(text, out.list.file);
  if (parts.open(part_columns())) {
    DAYMARK_CHECK(read_parts(parts, options, out));
    return true;
  }
  NamedTable devices(text, out.list.file);
  if (!devices.open(device_columns())) return false;
  DAYMARK_CHECK(read_devices(devices, out));
  return true;
}

bool take_netbox_item(const JsonItem& item, const ReadOptions& options, ParsedList& out) {
  const std::string host = first_of(item, {"device/name", "device/display"});
  if (!host.empty()) {
    take_part({.line = item.line,
               .host = host,
               .name = first_of(item, {"name", "module_bay/name", "display"}),
               .role = first_of(item, {"role/name"}),
               .vendor = first_of(item, {"manufacturer/name", "module_type/manufacturer/name"}),
               .part = first_of(item, {"part_id", "module_type/model"}),
               .description = first_of(item, {"description"}),
               .serial = first_of(item, {"serial"}),
               .uuid = first_of(item, {"custom_fields/uuid", "custom_fields/gpu_uuid"}),
               .status = first_of(item, {"status/label", "status/value"})},
              options, out);
    return true;
  }
  if (item.at("device_type/model").empty()) return false;
  take_device(item.line,
              {first_of(item, {"name", "display"}), first_of(item, {"site/name"}),
               first_of(item, {"rack/name"}), first_of(item, {"status/label", "status/value"})},
              out);
  return true;
}

}  // namespace daymark::census::internal
