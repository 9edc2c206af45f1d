#include "daymark/catalog/device_models.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/input/fold_width.h"
#include "daymark/base/text.h"
#include "daymark/catalog/name_text_internal.h"
#include "daymark/catalog/phrases_internal.h"
#include "daymark/catalog/row_reader_internal.h"

namespace daymark::catalog {

namespace {

constexpr std::string_view devices_header =
    "model,pci_ids,names,die_names,dies,chip_id,bf16_dense_tflops,peak_is,clock_mhz,source,"
    "source_date,confidence,note";

/// The words of a device's name in lower case, without a leading "NVIDIA".
std::vector<std::string> device_words(std::string_view name) {
  std::string lower = ascii_lower(trim(fold_width(name)));
  std::ranges::replace(lower, '_', ' ');
  const std::vector<std::string_view> words = words_of(lower);
  std::vector<std::string> out(words.begin(), words.end());
  if (!out.empty() && out.front() == "nvidia") out.erase(out.begin());
  return out;
}

bool lists_name(const std::vector<std::string>& names, std::string_view name) {
  return std::ranges::find(names, device_words(name), device_words) != names.end();
}

bool is_pci_id(std::string_view text) {
  constexpr std::string_view hex = "0123456789abcdef";
  return text.size() == 9 && text[4] == ':' && text.find_first_not_of(hex) == 4 &&
         text.find_last_not_of(hex) == 4;
}

/// A row has a peak and a clock of its own, or those of its entry in chips.csv.
void read_device_peak(RowReader& row, const Catalog& known, DeviceModel& out) {
  out.chip_id = row.text();
  const Chip* const chip = known.find_chip(out.chip_id);
  if (!out.chip_id.empty() && chip == nullptr)
    row.note_last({errc::catalog_unknown, field::entry_id, 0});
  out.tera_ops = row.figure();
  if (out.tera_ops == 0) row.note_last({errc::number_malformed, field::figure, 0});
  if (out.tera_ops && chip != nullptr) row.note_last({errc::catalog_duplicate, field::figure, 0});
  const std::string kind = row.text();
  out.is_upper_bound = kind == "at most";
  if (!kind.empty() && !out.is_upper_bound) row.note_last({errc::csv_malformed, field::figure, 0});
  out.clock_mhz = row.figure().value_or(0);
  if (chip == nullptr) return;
  out.tera_ops = chip->bf16_tflops;
  if (const PeakClock* const clock = known.find_clock(chip->id)) out.clock_mhz = clock->mhz;
}

bool has_name(const DeviceModel& model, std::string_view name) {
  return lists_name(model.names, name) || lists_name(model.die_names, name);
}

/// Reads a list of names, none of which may be in an earlier row.
std::vector<std::string> read_device_names(RowReader& row, const DeviceModels& earlier) {
  std::vector<std::string> names = names_in(row.text());
  for (const DeviceModel& model : earlier.models()) {
    const auto is_taken = [&](const std::string& name) { return has_name(model, name); };
    if (std::ranges::any_of(names, is_taken))
      row.note_last({errc::catalog_duplicate, field::entry_id, 0});
  }
  return names;
}

DeviceModel read_device(RowReader& row, const DeviceModels& earlier) {
  DeviceModel out;
  out.model = row.text();
  if (out.model.empty()) row.note_last({errc::csv_malformed, field::entry_id, 0});
  out.pci_ids = names_in(ascii_lower(row.text()));
  if (!std::ranges::all_of(out.pci_ids, is_pci_id))
    row.note_last({errc::csv_malformed, field::entry_id, 0});
  out.names = read_device_names(row, earlier);
  out.die_names = read_device_names(row, earlier);
  out.dies = row.figure().value_or(1);
  if (out.dies < (out.die_names.empty() ? 1 : 2))
    row.note_last({errc::number_malformed, field::figure, 0});
  read_device_peak(row, earlier.catalog(), out);
  out.from = row.provenance();
  return out;
}

}  // namespace

Outcome<DeviceModels> DeviceModels::parse(std::string_view text, Catalog known) {
  const std::string subject = "devices.csv";
  DAYMARK_TRY(const std::vector<TableRow> rows, parse_table(text, devices_header, subject));
  DeviceModels out(std::move(known));
  for (const TableRow& row : rows) {
    RowReader reader(row, devices_header, subject);
    DeviceModel model = read_device(reader, out);
    DAYMARK_CHECK(reader.result());
    out.models_.push_back(std::move(model));
  }
  return out;
}

Outcome<DeviceModels> DeviceModels::load(const std::string& directory) {
  DAYMARK_TRY(Catalog known, load_catalog(directory));
  DAYMARK_TRY(const std::string text, read_text(directory + "/devices.csv", max_table_bytes));
  return parse(text, std::move(known));
}

const DeviceModel* DeviceModels::find_name(std::string_view name) const {
  const auto found = std::ranges::find_if(
      models_, [&](const DeviceModel& model) { return has_name(model, name); });
  return found == models_.end() ? nullptr : &*found;
}

DevicePeak DeviceModels::peak_of(const DeviceModel* model, const DeviceName& device) const {
  DevicePeak out;
  out.reported = device;
  if (model != nullptr) out.model = model->model;
  if (model != nullptr && model->tera_ops) {
    out.tera_ops = *model->tera_ops;
    out.clock_mhz = model->clock_mhz;
    out.is_upper_bound = model->is_upper_bound;
    out.source = PeakSource::catalogue;
    return out;
  }
  out.is_upper_bound = true;
  for (const Chip& chip : known_.chips())
    out.tera_ops = std::max(out.tera_ops, chip.bf16_tflops.value_or(0));
  return out;
}

DevicePeak DeviceModels::identify(const DeviceName& device, Figure supplied) const {
  const std::string pci_id = ascii_lower(device.pci_id);
  std::vector<const DeviceModel*> by_id;
  for (const DeviceModel& model : models_)
    if (std::ranges::find(model.pci_ids, pci_id) != model.pci_ids.end()) by_id.push_back(&model);
  const DeviceModel* model = find_name(device.name);
  const bool is_contradictory =
      model != nullptr && !by_id.empty() && std::ranges::find(by_id, model) == by_id.end();
  if (model == nullptr && by_id.size() == 1) model = by_id.front();
  DevicePeak out = peak_of(is_contradictory ? nullptr : model, device);
  out.is_contradictory = is_contradictory;
  if (model != nullptr && out.source == PeakSource::catalogue &&
      lists_name(model->die_names, device.name)) {
    out.model += " (one die)";
    out.tera_ops /= model->dies;
  }
  if (out.source == PeakSource::unknown && supplied) {
    out.tera_ops = *supplied;
    out.is_upper_bound = false;
    out.source = PeakSource::supplied;
  }
  return out;
}

DevicePeak DeviceModels::identify_enrolled(const DeviceName& device, Figure supplied) const {
  const DeviceModel* const card = device.pci_id.empty() ? find_name(device.name) : nullptr;
  return card != nullptr && card->tera_ops ? peak_of(card, device) : identify(device, supplied);
}

DevicePeak DeviceModels::identify_recorded(const std::string& name) const {
  return known_.find_chip(name) != nullptr ? identify_typed(name) : identify({name, ""});
}

const DeviceModel* DeviceModels::find_variant(std::string_view typed) const {
  if (known_.find_chip(typed) != nullptr) return nullptr;
  // People write "H100" and "Ascend 910B" for the entries of chips.csv, whatever drivers mean.
  const DeviceModel* const exact = find_name(typed);
  if (exact != nullptr && !exact->is_upper_bound) return exact->chip_id.empty() ? exact : nullptr;
  const std::vector<std::string> words = device_words(typed);
  const auto is_typed = [&](const std::string& word) {
    const bool is_brand = word == "amd" || word == "instinct" || word == "ascend";
    return is_brand || std::ranges::find(words, word) != words.end();
  };
  const DeviceModel* out = nullptr;
  std::size_t longest = 0;
  for (const DeviceModel& model : models_) {
    const std::vector<std::string> own = device_words(model.model);
    if (own.size() <= longest || !std::ranges::all_of(own, is_typed)) continue;
    out = &model;
    longest = own.size();
  }
  return out != nullptr && out->chip_id.empty() ? out : nullptr;
}

DevicePeak DeviceModels::identify_typed(const std::string& name) const {
  if (const DeviceModel* const variant = find_variant(name)) return peak_of(variant, {name, ""});
  const Chip* const chip = known_.named_chip(name).value_or(nullptr);
  if (chip == nullptr) return identify({name, ""});
  DeviceModel entry;
  entry.model = chip->vendor + " " + chip->name;
  entry.tera_ops = chip->bf16_tflops;
  if (const PeakClock* const clock = known_.find_clock(name)) entry.clock_mhz = clock->mhz;
  return peak_of(&entry, {name, ""});
}

std::string_view name_of(PeakSource source) {
  if (source == PeakSource::catalogue) return "catalogue";
  return source == PeakSource::supplied ? "operator" : "unknown";
}

Translated peak_notice(const DevicePeak& peak) {
  if (peak.source == PeakSource::catalogue) return {};
  std::string device =
      fmt::format("\"{}\"", sanitise(peak.model.empty() ? peak.reported.name : peak.model));
  if (!peak.reported.pci_id.empty()) device += fmt::format(" ({})", sanitise(peak.reported.pci_id));
  const Phrase& reason =
      peak.is_contradictory ? phrase::peak_model_contradictory : phrase::peak_model_unknown;
  const Phrase& result =
      peak.source == PeakSource::supplied ? phrase::peak_supplied : phrase::peak_assumed;
  return result.format_all(reason.format_all(device), peak.tera_ops);
}

std::vector<Translated> peak_notices(std::span<const DevicePeak> peaks, Figure supplied) {
  std::vector<Translated> out;
  for (const DevicePeak& peak : peaks) {
    if (peak.source == PeakSource::catalogue) continue;
    Translated notice = peak_notice(peak);
    if (std::ranges::find(out, notice) == out.end()) out.push_back(std::move(notice));
  }
  if (supplied && out.empty() && !peaks.empty())
    out.push_back(phrase::peak_supplied_unused.format_all(*supplied));
  return out;
}

Figure parse_supplied_peak(std::string_view text) {
  constexpr double tera_ops_max = 1e6;
  double value = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), value);
  const bool is_number = error == std::errc{} && end == text.end();
  return is_number && value >= 1 && value <= tera_ops_max ? Figure(value) : std::nullopt;
}

}  // namespace daymark::catalog
