#include <algorithm>
#include <charconv>
#include <cstdint>
#include <map>
#include <optional>
#include <ranges>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/json_items_internal.h"
#include "daymark/inventory/list/netbox_internal.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {
namespace {

/// FNV-1a. In the console std::hash has only 32 bits, with which the rows of a long list collide.
constexpr std::uint64_t text_hash(std::string_view text) {
  std::uint64_t out = 0xCBF29CE484222325;
  for (const char c : text)
    out = (out ^ static_cast<unsigned char>(c)) * 0x100000001B3;
  return out;
}

constexpr std::uint32_t netbox_device_gpus_max = 4096;
constexpr std::uint32_t netbox_server_gpus_max = 64;

Entry netbox_entry(const NetboxObject& object, const std::string& host) {
  Entry out;
  out.line = object.line;
  out.facts[Fact::host] = host;
  out.facts[Fact::site] = object[NetboxField::site];
  out.facts[Fact::rack] = object[NetboxField::rack];
  out.facts[Fact::status] = object[NetboxField::status];
  return out;
}

/// A name such as "Riser 1 slot 2" says where a part is, and not what it is.
bool names_slot(std::string_view name) {
  return ascii_lower(name).contains("slot") || name.contains("槽") || name.contains("スロット");
}

}  // namespace

std::uint64_t NetboxObject::identity() const {
  using enum NetboxField;
  const NetboxObject& self = *this;
  return text_hash(fmt::format("{}\n{}\n{}\n{}\n{}\n{}", is_device, self[id], self[device],
                               self[name], self[bay], self[serial]));
}

Outcome<void> NetboxCollector::add(const NetboxObject& object) {
  // Pages overlap if objects are created between two requests.
  if (!object[NetboxField::id].empty() && !seen_.insert(object.identity()).second) {
    skip(SkipReason::duplicate, object);
    return {};
  }
  if (object.is_device) return add_device(object);
  has_parts_ = true;
  if (options_.every_line || is_accelerator(object)) return add_accelerator(object);
  skip(SkipReason::not_accelerator, object);
  return {};
}

void NetboxCollector::finish() {
  out_.list.kind = ListKind::netbox;
  out_.summary.format = name_of(ListKind::netbox);
  if (options_.with_details) drop_servers_with_listed_gpus();
  // In a workbook, the GPUs may be on another sheet than the devices.
  std::erase_if(out_.summary.notes,
                [](const InputNote& note) { return note.name == "no_accelerators"; });
  if (std::ranges::any_of(out_.list.entries, [](const Entry& one) { return one.count > 0; }))
    return;
  const Phrase& reason = has_parts_ || out_.list.entries.empty() ? list_phrase::netbox_no_gpus
                                                                 : list_phrase::netbox_devices_only;
  out_.summary.add_note({"no_accelerators", reason});
}

ItemKind NetboxCollector::kind_of(const NetboxObject& object, NetboxField field) {
  return object[field].empty() ? ItemKind::unknown : classifier_.classify(object[field]).kind;
}

/// A role, part ID or name that says "riser" outweighs another that says "GPU". The description is
/// free text and the bay is only a position, so they decide only if nothing else does.
bool NetboxCollector::is_accelerator(const NetboxObject& object) {
  using enum NetboxField;
  const ItemKind by_role = kind_of(object, role);
  const ItemKind by_name = kind_of(object, name);
  const ItemClass item = classifier_.classify(object[part]);
  const auto is_other = [](ItemKind kind) { return kind > ItemKind::accelerator; };
  if (is_other(by_role) || is_other(item.kind)) return false;
  if (is_other(by_name) && !names_slot(object[name])) return false;
  // One serial for "HGX H100 8-GPU" is that of the board, unless the item is named like one GPU.
  if (item.count > 1 && !object[serial].empty()) return by_name == ItemKind::accelerator;
  for (const ItemKind kind : {by_role, item.kind, by_name})
    if (kind == ItemKind::accelerator) return true;
  const ItemKind by_description = kind_of(object, description);
  if (by_description != ItemKind::unknown) return by_description == ItemKind::accelerator;
  return kind_of(object, bay) == ItemKind::accelerator || object[uuid].starts_with("GPU-");
}

Outcome<void> NetboxCollector::add_accelerator(const NetboxObject& object) {
  using enum NetboxField;
  if (is_rounded(object[serial])) {
    return refuse(errc::census_rounded, out_.list.file,
                  fmt::format("line {}: {}", object.line, object[serial]));
  }
  Entry entry = netbox_entry(object, object[device]);
  entry.facts[Fact::vendor] = object[vendor];
  entry.facts[Fact::serial] = unformatted(object[serial]);
  entry.facts[Fact::uuid] = object[uuid];
  if (!entry.is_named() && object[device].empty()) {
    skip(SkipReason::no_serial, object);
    return {};
  }
  const std::array fields{part, type, name, description, bay};
  const auto* model = std::ranges::find_if(
      fields, [&](NetboxField field) { return !classifier_.classify(object[field]).type.empty(); });
  if (model == fields.end())
    model = std::ranges::find_if(fields, [&](NetboxField field) { return !object[field].empty(); });
  if (model != fields.end()) entry.facts[Fact::model] = object[*model];
  const ItemClass item = classifier_.classify(entry.facts[Fact::model]);
  if (!entry.is_named() && !item.is_platform) entry.count = std::max(item.count, 1U);
  append(std::move(entry));
  return {};
}

Outcome<void> NetboxCollector::add_device(const NetboxObject& object) {
  using enum NetboxField;
  const ItemKind by_role = kind_of(object, role);
  const ItemClass item = classifier_.classify(object[type]);
  // Some sites record each GPU as a device of its own, in a bay of its server.
  const bool is_card = item.kind == ItemKind::accelerator && !item.is_platform && item.count <= 1 &&
                       (!object[device].empty() || (by_role == ItemKind::accelerator &&
                                                    !item.type.empty() && !object[serial].empty()));
  if (is_card && object[gpu_count].empty()) return add_accelerator(object);
  const bool is_other = by_role == ItemKind::other_part && item.kind != ItemKind::server &&
                        object[gpu_count].empty() && !options_.every_line;
  if (is_other || object[name].empty()) {
    skip(is_other ? SkipReason::not_accelerator : SkipReason::unused, object);
    return {};
  }
  Entry entry = netbox_entry(object, object[name]);
  entry.count = 0;
  std::string_view count = object[gpu_count];
  if (count.ends_with(".0")) count.remove_suffix(2);
  const auto [end, error] = std::from_chars(count.data(), count.data() + count.size(), entry.count);
  const bool is_count = error == std::errc() && end == count.data() + count.size() &&
                        entry.count <= netbox_device_gpus_max;
  if (!count.empty() && !is_count) {
    return refuse(errc::census_count, out_.list.file,
                  fmt::format("line {}: \"{}\"", object.line, shortened(count, 40)));
  }
  if (entry.count > 0) entry.facts[Fact::model] = object[gpu_model];
  const bool is_server =
      entry.count > 0 && entry.count <= netbox_server_gpus_max && !is_rounded(object[serial]);
  append(std::move(entry), is_server ? unformatted(object[serial]) : "");
  return {};
}

void NetboxCollector::append(Entry entry, std::string chassis) {
  if (options_.with_details)
    out_.details.push_back({"", std::move(chassis), entry.facts[Fact::host]});
  out_.list.entries.push_back(std::move(entry));
  out_.summary.use();
}

/// A stocktake must not expect a GPU both by its own serial and by that of its server.
void NetboxCollector::drop_servers_with_listed_gpus() {
  const std::vector<Entry>& entries = out_.list.entries;
  std::unordered_set<std::string_view> hosts;
  for (const Entry& entry : entries)
    if (entry.is_named()) hosts.insert(entry.facts[Fact::host]);
  for (std::size_t i = 0; i < entries.size(); ++i)
    if (hosts.contains(entries[i].facts[Fact::host])) out_.details.at(i).chassis.clear();
}

void NetboxCollector::skip(SkipReason reason, const NetboxObject& object) {
  using enum NetboxField;
  constexpr std::size_t shown_max = 60;
  std::string words;
  for (const NetboxField field : {name, bay, part, type})
    if (!object[field].empty()) words += (words.empty() ? "" : ", ") + object[field];
  out_.summary.skip(reason, {object.line}, words);
  if (reason != SkipReason::not_accelerator || ++out_.passed.count > 1) return;
  out_.passed.line = object.line;
  out_.passed.words = shortened(object[name].empty() ? object[part] : object[name], shown_max);
}

namespace {

// Reads responses of NetBox's REST and GraphQL APIs.

constexpr auto netbox_list_names = std::to_array<std::string_view>(
    {"results", "device_list", "inventory_item_list", "module_list"});

struct NetboxPath {
  std::string_view path;
  NetboxField field;
};

/// If several paths of a field have a value, the first one is used.
constexpr auto netbox_paths = std::to_array<NetboxPath>({
    {"id", NetboxField::id},
    {"name", NetboxField::name},
    {"device/name", NetboxField::device},
    {"device/display", NetboxField::device},
    {"parent_device/name", NetboxField::device},
    {"module_bay/name", NetboxField::bay},
    {"role/name", NetboxField::role},
    {"device_role/name", NetboxField::role},
    {"manufacturer/name", NetboxField::vendor},
    {"module_type/manufacturer/name", NetboxField::vendor},
    {"device_type/manufacturer/name", NetboxField::vendor},
    {"part_id", NetboxField::part},
    {"module_type/model", NetboxField::part},
    {"device_type/model", NetboxField::type},
    {"description", NetboxField::description},
    {"serial", NetboxField::serial},
    {"custom_fields/uuid", NetboxField::uuid},
    {"custom_fields/gpu_uuid", NetboxField::uuid},
    {"site/name", NetboxField::site},
    {"device/site/name", NetboxField::site},
    {"rack/name", NetboxField::rack},
    {"device/rack/name", NetboxField::rack},
    {"status/label", NetboxField::status},
    {"status/value", NetboxField::status},
    {"status", NetboxField::status},
    {"custom_fields/gpu_count", NetboxField::gpu_count},
    {"custom_fields/gpus", NetboxField::gpu_count},
    {"custom_fields/gpu_model", NetboxField::gpu_model},
    {"custom_fields/gpu_type", NetboxField::gpu_model},
});

NetboxObject netbox_fields(const JsonItem& item) {
  NetboxObject out{.line = item.line};
  for (const auto& [path, field] : netbox_paths) {
    const std::string_view text = out[field].empty() ? item.at(path) : std::string_view();
    if (!text.empty()) out[field] = clean_value(text);
  }
  return out;
}

/// Returns nothing unless the item is a device, an inventory item or a module.
std::optional<NetboxObject> netbox_object(const JsonItem& item) {
  const std::string_view url = item.at("url");
  NetboxObject out = netbox_fields(item);
  out.is_device = !out[NetboxField::type].empty() || item.list == "device_list" ||
                  url.contains("/dcim/devices/");
  if (out.is_device && out[NetboxField::name].empty())
    out[NetboxField::name] = clean_value(item.at("display"));
  // Interfaces and ports also belong to a device.
  const bool is_part = url.contains("/dcim/")
                           ? url.contains("/inventory-items/") || url.contains("/modules/")
                           : !out[NetboxField::device].empty() ||
                                 item.list == "inventory_item_list" || item.list == "module_list";
  return out.is_device || is_part ? std::optional(std::move(out)) : std::nullopt;
}

/// Returns the inventory items and modules that a GraphQL query asked for within a device.
std::map<std::string_view, JsonItem> netbox_nested_parts(const JsonItem& device) {
  std::map<std::string_view, JsonItem> out;
  for (const auto& [text, value] : device.values) {
    const std::string_view path = text;
    if (!path.starts_with("inventoryitems/") && !path.starts_with("modules/")) continue;
    const std::size_t end = path.find('/', path.find('/') + 1);
    if (end == std::string_view::npos) continue;
    JsonItem& part = out[path.substr(0, end)];
    part.line = device.line;
    part.values.emplace_back(path.substr(end + 1), value);
  }
  return out;
}

/// Removes the server's name and the parameters that select a page.
std::string netbox_query(std::string_view url) {
  url.remove_prefix(url.contains("/api/") ? url.find("/api/") : 0);
  const std::size_t mark = std::min(url.find('?'), url.size());
  std::vector<std::string_view> filters;
  for (const auto range : std::views::split(url.substr(std::min(mark + 1, url.size())), '&')) {
    const std::string_view filter(range);
    const std::string_view name = filter.substr(0, filter.find('='));
    if (name != "limit" && name != "offset" && name != "start") filters.push_back(filter);
  }
  std::ranges::sort(filters);
  std::string out(url.substr(0, mark));
  for (const std::string_view filter : filters)
    out.append("&").append(filter);
  return out;
}

class NetboxResponseReader {
 public:
  NetboxResponseReader(const ReadOptions& options, ParsedList& out)
      : out_(out), collector_(options, out) {}

  Outcome<void> take(const JsonItem& item) {
    // If the document is one object, its tags arrive first.
    if (item.list == "tags") return {};
    const std::optional<NetboxObject> object = netbox_object(item);
    if (object) return take_object(*object, item);
    // An object without a list encloses the items that came before it.
    if (item.list.empty() && has_open_page_) return close_page(item);
    if (!is_netbox_ && item.list != "errors") return refuse(errc::census_list, out_.list.file);
    if (item.list.empty() && item.at("count") == "0") return {};
    ++out_.summary.rows_read;
    // An error response in place of a page has only the field "detail".
    const std::string_view error = item.at(item.list == "errors" ? "message" : "detail");
    out_.summary.skip(error.empty() ? SkipReason::unused : SkipReason::damaged, {item.line},
                      error.empty() ? item.at("display") : error);
    has_open_page_ = !item.list.empty();
    if (has_open_page_) page_.items.push_back({.identity = item.line});
    return {};
  }

  [[nodiscard]] bool is_netbox() const { return is_netbox_; }

  void finish() { collector_.finish(); }

 private:
  Outcome<void> take_object(const NetboxObject& object, const JsonItem& item) {
    is_netbox_ = true;
    has_open_page_ = !item.list.empty();
    const std::size_t entry = out_.list.entries.size();
    ++out_.summary.rows_read;
    DAYMARK_CHECK(collector_.add(object));
    const bool is_used = out_.list.entries.size() > entry;
    if (has_open_page_)
      page_.items.push_back({object.identity(), is_used ? std::optional(entry) : std::nullopt});
    for (const auto& [path, nested] : netbox_nested_parts(item)) {
      NetboxObject part = netbox_fields(nested);
      part[NetboxField::device] = object[NetboxField::name];
      part[NetboxField::site] = object[NetboxField::site];
      ++out_.summary.rows_read;
      DAYMARK_CHECK(collector_.add(part));
    }
    return {};
  }

  Outcome<void> close_page(const JsonItem& document) {
    has_open_page_ = false;
    ResponsePage page = std::exchange(page_, {});
    const std::string_view count = document.at("count");
    std::from_chars(count.data(), count.data() + count.size(), page.total);
    page.query = netbox_query(document.at(document.at("next").empty() ? "previous" : "next"));
    page.is_last = document.at("next").empty();
    out_.pages.push_back(std::move(page));
    return {};
  }

  ParsedList& out_;
  NetboxCollector collector_;
  ResponsePage page_;
  bool has_open_page_ = false;
  bool is_netbox_ = false;
};

}  // namespace

Outcome<bool> read_netbox_json(std::string_view text, const ReadOptions& options, ParsedList& out) {
  ParsedList parsed = out;
  NetboxResponseReader reader(options, parsed);
  const Outcome<void> read = each_item(
      text, out.list.file, [&](const JsonItem& item) { return reader.take(item); },
      netbox_list_names);
  if (!reader.is_netbox()) return false;
  DAYMARK_CHECK(read);
  reader.finish();
  if (!options.defer_page_check) DAYMARK_CHECK(join_pages(std::span(&parsed, 1)));
  out = std::move(parsed);
  return true;
}

}  // namespace daymark::census::internal
