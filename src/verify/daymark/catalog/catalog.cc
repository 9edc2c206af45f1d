#include "daymark/catalog/catalog.h"

#include <algorithm>
#include <functional>
#include <utility>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/input/fold_width.h"
#include "daymark/base/text.h"
#include "daymark/catalog/errors.h"
#include "daymark/catalog/name_text_internal.h"
#include "daymark/catalog/row_reader_internal.h"
#include "daymark/catalog/table.h"
#include "daymark/catalog/training_runs.h"

namespace daymark::catalog {

namespace {

constexpr std::string_view chips_header =
    "chip_id,vendor,chip,year,bf16_dense_tflops,fp8_dense_tflops,int8_dense_tops,mem_gb,"
    "mem_gb_per_s,mem_type,scaleup_gb_per_s_both_ways,scaleup_domain,scaleout_gbit_per_s_one_way,"
    "tdp_w,die_mm2,tpp,perf_density,us_class_2023_10_rule,source,source_date,confidence,note";
constexpr std::string_view systems_header =
    "system_id,system,chip_id,chips,cpus,racks,scaleup_domain,bf16_dense_pflops,mem_tb,"
    "mem_tb_per_s,scaleup_tb_per_s_both_ways,power_kw,source,source_date,confidence,note";
constexpr std::string_view parts_header = "system_id,part,count,source,source_date,confidence,note";
constexpr std::string_view clocks_header =
    "chip_id,units,ops_per_cycle_of_a_unit,clock_mhz,models,source,source_date,confidence,note";
constexpr std::string_view other_figures_header =
    "chip_id,figure,value,source,source_date,confidence,note";
constexpr std::string_view training_runs_header =
    "model,name,chip_id,active_parameters_billions,tokens_trillions,chip_hours,best_mfu,source,"
    "source_date,confidence,note";

bool has_column(std::string_view header, std::string_view name) {
  return fmt::format(",{},", header).contains(fmt::format(",{},", name));
}

/// The word that tells a chip from others: the first with a digit.
std::string_view type_in(std::string_view name) {
  for (const std::string_view word : words_of(name)) {
    if (word.find_first_of("0123456789") != std::string_view::npos) return word;
  }
  return {};
}

// The initialisers below read the columns in the order of the headers: braces keep that order.
Chip read_chip(RowReader& row) {
  return {row.id(),     row.text(),   row.text(),   row.figure(),    row.figure(),
          row.figure(), row.figure(), row.figure(), row.figure(),    row.text(),
          row.figure(), row.figure(), row.figure(), row.figure(),    row.figure(),
          row.figure(), row.figure(), row.text(),   row.provenance()};
}

System read_system(RowReader& row) {
  return {row.id(),     row.text(),   row.text(),      row.figure(), row.figure(),
          row.figure(), row.figure(), row.figure(),    row.figure(), row.figure(),
          row.figure(), row.figure(), row.provenance()};
}

PeakClock read_clock(RowReader& row) {
  const auto known = [&] {
    const Figure figure = row.figure();
    if (!figure) row.note_last({errc::number_malformed, field::figure, 0});
    return figure.value_or(0);
  };
  return {known(), known(), known(), names_in(row.text()), row.provenance()};
}

TrainingRun read_run(const Catalog& catalog, RowReader& row) {
  constexpr double billion = 1e9;
  constexpr double trillion = 1e12;
  constexpr double seconds_of_hour = 3600;
  const auto positive = [&] {
    const double figure = row.figure().value_or(0);
    if (figure <= 0) row.note_last({errc::number_malformed, field::figure, 0});
    return figure;
  };
  TrainingRun out;
  out.id = row.id();
  out.name = row.text();
  const Chip* const chip = catalog.find_chip(row.text());
  if (chip != nullptr) out.chip = *chip;
  const double peak = out.chip.bf16_tflops.value_or(0) * trillion;
  if (peak <= 0) row.note_last({errc::catalog_unknown, field::entry_id, 0});
  out.active_parameters = positive() * billion;
  out.tokens = positive() * trillion;
  out.chip_hours = positive();
  const double possible = out.chip_hours * seconds_of_hour * peak;
  if (possible > 0) out.mfu = 6 * out.active_parameters * out.tokens / possible;
  out.best_mfu = std::max(out.mfu, row.figure().value_or(0));
  if (out.best_mfu > 1) row.note_last({errc::number_malformed, field::figure, 0});
  out.from = row.provenance();
  return out;
}

/// Reads a table of entries with ids, each id once.
template <class Entry, class Read>
Outcome<std::vector<Entry>> read_entries(std::string_view text, std::string_view header,
                                         const std::string& subject, const Read& read) {
  DAYMARK_TRY(const std::vector<TableRow> rows, parse_table(text, header, subject));
  std::vector<Entry> out;
  for (const TableRow& row : rows) {
    RowReader reader(row, header, subject);
    Entry entry = read(reader);
    if (std::ranges::find(out, entry.id, &Entry::id) != out.end())
      reader.note({errc::catalog_duplicate, field::entry_id, 0}, 0);
    DAYMARK_CHECK(reader.result());
    out.push_back(std::move(entry));
  }
  return out;
}

template <class Entry>
const Entry* find_entry(const std::vector<Entry>& entries, std::string_view id) {
  const auto found = std::ranges::find(entries, ascii_lower(id), &Entry::id);
  return found == entries.end() ? nullptr : &*found;
}

/// A table that a folder may lack.
Outcome<std::string> read_optional(const std::string& path) {
  auto text = read_text(path, max_table_bytes);
  if (!text && text.error().error.code == errc::file_not_opened) return std::string();
  return text;
}

}  // namespace

Outcome<Catalog> Catalog::parse(const CatalogText& text) {
  const std::string subject = "parts.csv";
  Catalog out;
  DAYMARK_TRY(out.chips_, read_entries<Chip>(text.chips, chips_header, "chips.csv", read_chip));
  DAYMARK_TRY(out.systems_,
              read_entries<System>(text.systems, systems_header, "systems.csv", read_system));
  for (const System& system : out.systems_) {
    const bool one_chip = !system.chip_id.empty() && system.chip_id != "mixed";
    if (one_chip && out.find_chip(system.chip_id) == nullptr)
      return refuse(errc::catalog_unknown, "systems.csv", system.chip_id);
  }
  DAYMARK_CHECK(out.read_clocks(text.clocks));
  DAYMARK_CHECK(out.read_other_figures(text.other_figures));
  DAYMARK_TRY(const std::vector<TableRow> rows, parse_table(text.parts, parts_header, subject));
  for (const TableRow& row : rows) {
    RowReader reader(row, parts_header, subject);
    const std::string system = reader.id();
    const std::string name = reader.id();
    const Figure count = reader.figure();
    if (!count) reader.note_last({errc::number_malformed, field::figure, 0});
    Part part{count.value_or(0), reader.provenance()};
    if (out.find_system(system) == nullptr)
      reader.note({errc::catalog_unknown, field::entry_id, 0}, 0);
    if (!out.parts_[system].emplace(name, std::move(part)).second)
      reader.note({errc::catalog_duplicate, field::entry_id, 0}, 1);
    DAYMARK_CHECK(reader.result());
  }
  return out;
}

Outcome<void> Catalog::read_clocks(std::string_view text) {
  const std::string subject = "clocks.csv";
  if (text.empty()) return {};
  DAYMARK_TRY(const std::vector<TableRow> rows, parse_table(text, clocks_header, subject));
  for (const TableRow& row : rows) {
    RowReader reader(row, clocks_header, subject);
    const std::string chip = reader.id();
    if (find_chip(chip) == nullptr) reader.note_last({errc::catalog_unknown, field::entry_id, 0});
    if (!clocks_.emplace(chip, read_clock(reader)).second)
      reader.note({errc::catalog_duplicate, field::entry_id, 0}, 0);
    DAYMARK_CHECK(reader.result());
  }
  return {};
}

Outcome<void> Catalog::read_other_figures(std::string_view text) {
  const std::string subject = "other_figures.csv";
  if (text.empty()) return {};
  DAYMARK_TRY(const std::vector<TableRow> rows, parse_table(text, other_figures_header, subject));
  for (const TableRow& row : rows) {
    RowReader reader(row, other_figures_header, subject);
    const std::string chip = reader.id();
    if (find_chip(chip) == nullptr) reader.note_last({errc::catalog_unknown, field::entry_id, 0});
    OtherFigure other;
    other.column = reader.id();
    if (!has_column(chips_header, other.column))
      reader.note_last({errc::catalog_unknown, field::figure, 0});
    const Figure value = reader.figure();
    if (!value) reader.note_last({errc::number_malformed, field::figure, 0});
    other.value = value.value_or(0);
    other.from = reader.provenance();
    DAYMARK_CHECK(reader.result());
    other_figures_.emplace(chip, std::move(other));
  }
  return {};
}

const Chip* Catalog::find_chip(std::string_view id) const {
  return find_entry(chips_, id);
}

const Chip* Catalog::find_model(std::string_view model) const {
  const std::string small = ascii_lower(fold_width(model));
  const std::vector<std::string_view> words = words_of(small);
  const auto found = std::ranges::find_if(chips_, [&](const Chip& chip) {
    return std::ranges::find(words, ascii_lower(type_in(chip.name))) != words.end();
  });
  return found == chips_.end() ? nullptr : &*found;
}

Outcome<const Chip*> Catalog::named_chip(std::string_view name) const {
  if (const Chip* const chip = find_chip(name)) return chip;
  if (const Chip* const chip = find_model(name)) return chip;
  std::vector<std::string_view> ids;
  std::ranges::transform(chips_, std::back_inserter(ids), &Chip::id);
  return refuse(errc::catalog_unknown, std::string(name),
                fmt::format("the chips are {}", fmt::join(ids, ", ")));
}

std::vector<OtherFigure> Catalog::other_figures(std::string_view chip,
                                                std::string_view column) const {
  std::vector<OtherFigure> out;
  const auto [begin, end] = other_figures_.equal_range(chip);
  for (auto at = begin; at != end; ++at)
    if (at->second.column == column) out.push_back(at->second);
  return out;
}

const PeakClock* Catalog::find_clock(std::string_view name) const {
  const std::string model = fold_width(name);
  const auto found = std::ranges::find_if(clocks_, [&](const auto& one) {
    const std::vector<std::string>& models = one.second.models;
    return one.first == name || std::ranges::find(models, model) != models.end();
  });
  return found == clocks_.end() ? nullptr : &found->second;
}

const System* Catalog::find_system(std::string_view id) const {
  return find_entry(systems_, id);
}

Figure Catalog::part(std::string_view system, std::string_view name) const {
  const auto parts = parts_.find(system);
  if (parts == parts_.end()) return std::nullopt;
  const auto found = parts->second.find(name);
  return found == parts->second.end() ? Figure{} : Figure{found->second.count};
}

Outcome<Catalog> load_catalog(const std::string& folder) {
  CatalogText text;
  DAYMARK_TRY(text.chips, read_text(folder + "/chips.csv", max_table_bytes));
  DAYMARK_TRY(text.systems, read_text(folder + "/systems.csv", max_table_bytes));
  DAYMARK_TRY(text.parts, read_text(folder + "/parts.csv", max_table_bytes));
  DAYMARK_TRY(text.clocks, read_optional(folder + "/clocks.csv"));
  DAYMARK_TRY(text.other_figures, read_optional(folder + "/other_figures.csv"));
  return Catalog::parse(text);
}

Outcome<std::vector<TrainingRun>> load_training_runs(const std::string& folder) {
  const std::string subject = "training_runs.csv";
  DAYMARK_TRY(const Catalog catalog, load_catalog(folder));
  DAYMARK_TRY(const std::string text, read_text(folder + "/" + subject, max_table_bytes));
  return read_entries<TrainingRun>(text, training_runs_header, subject,
                                   [&](RowReader& row) { return read_run(catalog, row); });
}

}  // namespace daymark::catalog
