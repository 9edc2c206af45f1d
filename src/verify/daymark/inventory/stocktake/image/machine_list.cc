#include "daymark/inventory/stocktake/image/machine_list.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/tpm/tpm_fields_internal.h"
#include "daymark/evidence/tpm/tpm_quote_file.h"
#include "daymark/inventory/list/list_input.h"
#include "daymark/inventory/stocktake/file_format_internal.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/server_rows.h"

namespace daymark::stocktake {

namespace {

constexpr std::string_view endorsement_column = "endorsement key";
constexpr std::string_view inspected_column = "inspected";
constexpr std::array<std::string_view, 4> pcr_columns{"PCR 0", "PCR 1", "PCR 2", "PCR 3"};

std::string_view extra_cell(const census::EntryDetails& details, std::string_view column) {
  const auto found = details.extra.find(column);
  return found == details.extra.end() ? std::string_view() : trim(found->second);
}

/// Removes the separators and prefixes with which tools print a hash.
std::string hex_cell(const census::EntryDetails& details, std::string_view column) {
  std::string text = ascii_lower(extra_cell(details, column));
  std::erase_if(text, [](char c) { return c == ':' || c == '-' || ascii_whitespace.contains(c); });
  for (const std::string_view prefix : {"sha256", "0x"})
    if (text.starts_with(prefix)) text.erase(0, prefix.size());
  return text == "n/a" ? "" : text;
}

std::string stated_machine_name(const census::Entry& entry, const census::EntryDetails& details) {
  const std::string& host = entry.facts[census::Fact::host];
  return internal::fit_text(host.empty() ? details.server : host, name_size_max);
}

std::string name_by_key(std::string_view hex) {
  return "tpm-" + internal::fit_text(hex, 16);
}

}  // namespace

std::string_view MachineReader::meaning_of_column(std::string_view name) {
  std::string key = normal_serial(name);
  std::erase(key, '_');
  if (key.starts_with("TPM")) key.erase(0, 3);
  const auto is_among = [&](std::initializer_list<std::string_view> names) {
    return std::ranges::count(names, key) > 0;
  };
  if (key.starts_with("ENDORSEMENTKEY") || is_among({"EK", "EKHASH", "背书密钥", "背書金鑰"}))
    return endorsement_column;
  if (is_among({"INSPECTED", "LASTINSPECTED", "INSPECTIONDATE", "检查日期", "檢查日期"}))
    return inspected_column;
  const auto* const pcr = std::ranges::find(pcr_columns, key, normal_serial);
  return pcr == pcr_columns.end() ? "" : *pcr;
}

std::string MachineReader::name_of(const census::Entry& entry,
                                   const census::EntryDetails& details) {
  const std::string name = stated_machine_name(entry, details);
  return name.empty() ? name_by_key(hex_cell(details, endorsement_column)) : name;
}

std::unexpected<Failure> MachineReader::wrong(Errc code, std::string_view column) const {
  return refuse(code, file_, fmt::format("line {}: \"{}\"", line_, column));
}

Outcome<Digest> MachineReader::digest_in(const census::EntryDetails& details,
                                         std::string_view column) const {
  const std::string text = hex_cell(details, column);
  if (text.empty()) return Digest{};
  const auto out = from_hex_fixed<sizeof(Digest)>(text);
  if (!out || *out == Digest{}) return wrong(errc::image_list_value, column);
  return *out;
}

template <class Value>
Outcome<void> MachineReader::merge(Value& known, const Value& given,
                                   std::string_view column) const {
  if (known == Value{}) known = given;
  if (given != Value{} && given != known) return wrong(errc::image_list_conflict, column);
  return {};
}

Outcome<void> MachineReader::add(const census::Entry& entry, const census::EntryDetails& details,
                                 const ExpectedAccelerator& row) {
  line_ = entry.line;
  const std::string name = stated_machine_name(entry, details);
  DAYMARK_TRY(Digest key, digest_in(details, endorsement_column));
  if (!name.empty()) {
    Digest& known = key_by_site_and_name_[{normal_site(row.hall), name}];
    DAYMARK_CHECK(merge(known, key, endorsement_column));
    key = known;
  }
  if (key == Digest{}) return wrong(errc::image_list_key, name.empty() ? endorsement_column : name);
  if (key_by_row_.try_emplace(row.serial, key).first->second != key)
    return wrong(errc::image_list_serial, chassis_of(row.serial).empty() ? row.serial : name);
  ListedMachine& machine = machines_[key];
  machine.endorsement_key = key;
  DAYMARK_CHECK(merge(machine.name, name, endorsement_column));
  if (normal_site(machine.site) != normal_site(row.hall))
    DAYMARK_CHECK(merge(machine.site, row.hall, "site"));
  DAYMARK_CHECK(merge(machine.inspected,
                      internal::fit_text(extra_cell(details, inspected_column), name_size_max),
                      inspected_column));
  for (std::size_t i = 0; i < pcr_columns.size(); ++i) {
    DAYMARK_TRY(const Digest value, digest_in(details, pcr_columns.at(i)));
    DAYMARK_CHECK(merge(machine.firmware.at(i), value, pcr_columns.at(i)));
  }
  const auto count = static_cast<std::size_t>(census::count_gpus(entry));
  if (machine.rows.size() + count > evidence::host_devices_max)
    return wrong(errc::image_list_conflict, endorsement_column);
  machine.rows.insert(machine.rows.end(), count, row.serial);
  return {};
}

MachineList MachineReader::finish() && {
  MachineList out{machines_.size(), {}};
  for (auto& [key, machine] : machines_) {
    if (machine.name.empty()) machine.name = name_by_key(to_hex(key));
    std::ranges::sort(machine.rows);
    out.drawn.push_back(std::move(machine));
  }
  return out;
}

void draw_machines(std::size_t size, Random& random, InventoryList& inventory) {
  std::multimap<Digest, const ListedMachine*> shuffled;
  for (const ListedMachine& machine : inventory.machines->drawn)
    shuffled.emplace(random.draw<sizeof(Digest)>(), &machine);
  MachineList out{inventory.machines->population, {}};
  std::set<std::string> rows;
  for (auto next = shuffled.begin(); out.drawn.size() < size; ++next) {
    out.drawn.push_back(*next->second);
    rows.insert(next->second->rows.begin(), next->second->rows.end());
  }
  std::ranges::sort(out.drawn, {}, &ListedMachine::endorsement_key);
  std::erase_if(inventory.accelerators,
                [&](const ExpectedAccelerator& row) { return !rows.contains(row.serial); });
  inventory.servers = static_cast<std::size_t>(
      std::ranges::count_if(rows, [](const std::string& row) { return !chassis_of(row).empty(); }));
  inventory.machines = std::make_shared<const MachineList>(std::move(out));
}

Result<ImagePcrs> parse_approved_image(ByteView content, const InventoryList& inventory) {
  evidence::PcrBanks banks = evidence::parse_pcr_values(content, {}).value_or(evidence::PcrBanks());
  ImagePcrs out{};
  for (std::size_t i = 0; i < out.size(); ++i) {
    const std::vector<Byte>& value = banks[evidence::tpm_alg::sha256][image_pcr_numbers.at(i)];
    if (value.size() != sizeof(Digest)) return fail(errc::image_measurements);
    out.at(i) = array_of<sizeof(Digest)>(value);
  }
  const auto all = parse_json(evidence::plain_text(content));
  const bool lacks_driver = all && all->contains("has_driver") && all->at("has_driver") == false;
  const auto is_gpu = [](const ExpectedAccelerator& row) { return chassis_of(row.serial).empty(); };
  if (lacks_driver && std::ranges::any_of(inventory.accelerators, is_gpu))
    return fail(errc::image_needs_driver);
  return out;
}

}  // namespace daymark::stocktake
