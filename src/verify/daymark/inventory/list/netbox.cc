#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/netbox_internal.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/text_hash_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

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
/// free text and the bay is only a place, so they decide only if nothing else does.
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

}  // namespace daymark::census::internal
