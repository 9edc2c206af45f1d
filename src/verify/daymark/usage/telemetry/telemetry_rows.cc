#include <algorithm>
#include <charconv>
#include <cmath>

#include <fmt/format.h>

#include "daymark/base/input/cell_words.h"
#include "daymark/base/text.h"
#include "daymark/usage/account/recording_phrases_internal.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/telemetry_table_internal.h"

namespace daymark::usage::internal {

void RoundClock::set_time(Millis time) {
  if (!offset_) {
    // Rounds before the first stated time are placed immediately before it.
    offset_ = (rounds_ == 0 ? Millis{} : latest_ + interval_) - time;
    has_used_interval_ = rounds_ > 0;
  }
  start_ = time + *offset_;
  hosts_.clear();
}

Millis RoundClock::time_of(std::string_view host, std::uint64_t device) {
  const auto [found, is_new] = hosts_.try_emplace(std::string(host));
  Round& round = found->second;
  std::uint64_t& seen_in = last_round_[device];
  if (is_new) {
    round = {++rounds_, start_};
  } else if (seen_in == round.number) {
    round = {++rounds_, round.time + interval_};
    has_used_interval_ = true;
  }
  seen_in = round.number;
  latest_ = std::max(latest_, round.time);
  return round.time;
}

std::optional<Millis> interval_in_command(const std::vector<std::string_view>& words) {
  struct IntervalOption {
    std::string_view command;
    std::string_view option;
    double millis;
  };

  constexpr std::array<IntervalOption, 11> options{{{"dcgmi", "-d", 1},
                                                    {"dcgmi", "--delay", 1},
                                                    {"nvidia-smi", "-lms", 1},
                                                    {"nvidia-smi", "--loop-ms", 1},
                                                    {"nvidia-smi", "-l", 1000},
                                                    {"nvidia-smi", "--loop", 1000},
                                                    {"nvidia-smi", "-d", 1000},
                                                    {"nvidia-smi", "--delay", 1000},
                                                    {"npu-smi", "-d", 1000},
                                                    {"npu-smi", "sleep", 1000},
                                                    {"rocm-smi", "sleep", 1000}}};
  for (const auto& [command, option, unit] : options) {
    auto word = std::ranges::find_if(words, [&](auto one) { return one.contains(command); });
    word = std::find_if(word, words.end(), [&](auto one) { return one.starts_with(option); });
    if (word == words.end()) continue;
    std::string_view value = trim(word->substr(option.size()), "=");
    if (value.empty() && word + 1 != words.end()) value = word[1];
    double count = 0;
    std::from_chars(value.data(), value.data() + value.size(), count);
    if (count * unit >= 1 && count * unit <= static_cast<double>(days(1).value))
      return Millis{std::llround(count * unit)};
  }
  return std::nullopt;
}

namespace {

std::string shown_cell(std::string_view cell) {
  return sanitise(utf8_prefix(cell, 60));
}

std::unexpected<RowFault> unreadable_cell(FieldId field, std::string_view cell,
                                          std::string_view meaning) {
  return std::unexpected(RowFault{{errc::telemetry_value, field, 0},
                                  fmt::format("\"{}\" is not {}", shown_cell(cell), meaning)});
}

std::unexpected<RowFault> skipped_row(SkipReason reason) {
  return std::unexpected(RowFault{.error = {}, .reason = reason});
}

std::unexpected<RowFault> unclear_series(std::string_view name, std::string_view problem) {
  return std::unexpected(RowFault{.error = {errc::telemetry_legend, no_field, 0},
                                  .detail = fmt::format("\"{}\" {}", shown_cell(name), problem),
                                  .is_fatal = true});
}

bool has_any_value(const Sample& sample) {
  return sample.watts || sample.busy || sample.tensor_active || sample.energy_joules ||
         sample.clock_mhz || sample.memory_busy;
}

/// MIG instances, switches and CPUs. The row of a GPU has its whole power.
bool is_other_dcgm_entity(TableFormat format, std::string_view cell) {
  if (format != TableFormat::dcgmi) return false;
  const Cells words = words_of(cell);
  return words.size() == 2 && gpu_index_in(words[1]);
}

/// A column named "gpu" may hold a UUID or an address in place of an index.
void take_gpu_name(TableFormat format, std::string_view cell, GpuLabels& out) {
  const bool may_be_name = format == TableFormat::other || format == TableFormat::nvidia_query;
  if (!may_be_name || cell.size() < 4 || is_missing_value(cell)) return;
  std::string_view& name = starts_with_ignore_case(cell, "GPU-") ? out.uuid : out.address;
  if (name.empty()) name = cell;
}

}  // namespace

void RowParser::set_layout(TableLayout layout) {
  layout_ = std::move(layout);
  const Header& header = layout_.header;
  numbers_.set_separator(layout_.separator);
  column_gpus_.assign(layout_.legends.size(), std::nullopt);
  last_cells_ = {};
  for (std::size_t role = 0; role < column_role_count; ++role) {
    if (const std::optional<std::size_t> at = header.roles.at(role))
      summary_.add_column(name_of(static_cast<ColumnRole>(role)), layout_.names[*at]);
  }
  const bool is_series =
      layout_.shape == TableLayout::Shape::columns || layout_.shape == TableLayout::Shape::values;
  if (is_series || header.cell_of(ColumnRole::partition)) has_whole_samples_ = false;
  summary_.format = is_series ? "Grafana CSV" : name_of(header.format);
  if (is_series) return;
  for (const ColumnUse& column : header.columns) {
    summary_.add_column(name_of(column.quantity), layout_.names[column.cell]);
    has_.at(column.quantity) = true;
  }
}

bool RowParser::take_units(const Cells& cells) {
  const auto has_digit = [](auto one) { return one.find_first_of("0123456789") != one.npos; };
  if (cells.empty() || std::ranges::any_of(cells, has_digit)) return false;
  // dcgmi prints a unit for only some columns, and always the one that the column's name implies.
  if (layout_.header.format == TableFormat::dcgmi) return equals_ignore_case(cells[0], "ID");
  if (cells.size() != layout_.names.size()) return false;
  bool has_unit = false;
  const auto take_unit = [&](ColumnUse& column) {
    const auto factor = unit_factor(column.quantity, trim(cells[column.cell], "[]()"));
    column.unit_worth = factor.value_or(column.unit_worth);
    has_unit = has_unit || factor;
  };
  std::ranges::for_each(layout_.header.columns, take_unit);
  std::ranges::for_each(layout_.header.fallbacks, take_unit);
  return has_unit;
}

bool RowParser::take_time_line(std::string_view line) {
  if (layout_.header.cell_of(ColumnRole::time) && layout_.shape != TableLayout::Shape::none)
    return false;
  line = trim(line, " \t\r=-#[],;\"");
  const bool is_count = line.size() >= 10 && trim(line, "0123456789.").empty();
  const auto count = is_count ? numbers_.read(line) : std::nullopt;
  const bool is_unix_time =
      count && count->unit.empty() && count->number >= 1e9 && count->number < 1e19;
  const std::optional<Millis> stated =
      is_unix_time ? Millis{unix_time_of(count->number).value} : dates_.read(line);
  if (stated) rounds_.set_time(*stated);
  return stated.has_value();
}

std::string_view RowParser::cell(const TableRow& row, ColumnRole role) const {
  const std::optional<std::size_t>& at = layout_.header.cell_of(role);
  return at ? row.cells[*at] : std::string_view{};
}

std::string_view RowParser::host_of(const TableRow& row) const {
  const bool has_column = layout_.header.cell_of(ColumnRole::host).has_value();
  const bool uses_column = has_column && (!layout_.has_host_prefix || is_file_name(row.host));
  return uses_column ? cell(row, ColumnRole::host) : row.host;
}

std::optional<Millis> RowParser::read_time_cell(std::string_view text) {
  if (text.contains(':') || (text.size() == 14 && text.starts_with("20") && !text.contains('.')))
    return dates_.read(text);
  const std::optional<NumberWithUnit> value = numbers_.read(text);
  if (!value || std::abs(value->number) >= 1e19) return std::nullopt;
  std::optional<double> factor = layout_.header.seconds_per_time_unit;
  if (!value->unit.empty()) factor = unit_factor(time, value->unit);
  if (!value->unit.empty() && !factor) return std::nullopt;
  if (!counts_from_start_ && !factor && layout_.header.format != TableFormat::own) {
    if (const std::optional<Millis> date = dates_.read_serial_date(text, value->number)) {
      if (!first_time_) summary_.add_note({"serial_dates", recording_phrase::serial_dates});
      return date;
    }
  }
  counts_from_start_ = true;
  if (!factor) return Millis{unix_time_of(std::max(value->number, -1e12)).value};
  if (std::abs(value->number * *factor) > 1e12) return std::nullopt;
  return Millis{std::llround(value->number * *factor * 1000)};
}

std::expected<Millis, RowFault> RowParser::time_of(const TableRow& row) {
  const bool has_column = layout_.header.cell_of(ColumnRole::time).has_value();
  std::string_view text = has_column ? cell(row, ColumnRole::time) : row.time;
  std::string joined;
  constexpr std::size_t time_of_day_max = 15;
  if (layout_.header.cell_of(ColumnRole::date) && text.size() <= time_of_day_max &&
      text.contains(':')) {
    joined.append(cell(row, ColumnRole::date)).append(" ").append(text);
    text = joined;
  }
  const std::optional<Millis> out = read_time_cell(text);
  if (!out)
    return unreadable_cell(field::telemetry_time, text, "a time such as 2026-01-31 10:00:00");
  if (limits_span_ &&
      std::abs(out->value - first_time_.value_or(*out).value) > telemetry_span_max.value)
    return unreadable_cell(field::telemetry_time, text, "within 366 days of the first time");
  return *out;
}

std::expected<GpuLabels, RowFault> RowParser::labels_of(const TableRow& row) const {
  const Header& header = layout_.header;
  const auto text = [&](ColumnRole role) {
    const std::string_view value = cell(row, role);
    return value.empty() || is_missing_value(value) ? std::string_view{} : value;
  };
  GpuLabels out{.uuid = text(ColumnRole::uuid),
                .host = host_of(row),
                .address = text(ColumnRole::address),
                .model = cell(row, ColumnRole::model)};
  if (out.model.starts_with('[') || out.model == "N/A") out.model = {};
  const std::string_view index = cell(row, ColumnRole::index);
  out.index = gpu_index_in(index);
  if (header.cell_of(ColumnRole::chip)) out.chip = gpu_index_in(cell(row, ColumnRole::chip));
  if (!out.index && is_other_dcgm_entity(header.format, index))
    return skipped_row(SkipReason::unused);
  if (!out.index) take_gpu_name(header.format, index, out);
  if (out.uuid.empty() && out.host.empty() && header.cell_of(ColumnRole::host))
    return unreadable_cell(field::telemetry_gpu, "", "a host");
  if (!out.index && out.uuid.empty() && out.address.empty() && header.names_gpus())
    return unreadable_cell(field::telemetry_gpu, index, "a GPU's index or UUID");
  return out;
}

RowResult RowParser::measure(const TableRow& row, const ColumnUse& column, Sample& out) {
  const std::string_view text = row.cells[column.cell];
  const CellValue value = measure_cell(numbers_, text, column);
  if (value.kind == CellKind::wrong) {
    return unreadable_cell(field::telemetry_cell, text,
                           fmt::format("a value for {}", name_of(column.quantity)));
  }
  if (value.kind == CellKind::missing) {
    ++row_notes_.missing;
  } else if (!is_possible(column.quantity, value.value)) {
    ++row_notes_.impossible;
  } else {
    value_in(out, column.quantity) = kept_value(column.quantity, value.value);
  }
  return {};
}

/// No GPU runs on 0 W. A tool prints that for a sensor that the model lacks.
void RowParser::measure_fallbacks(const TableRow& row, Sample& out) {
  for (const ColumnUse& column : layout_.header.fallbacks) {
    std::optional<double>& kept = value_in(out, column.quantity);
    if (kept && (column.quantity != power || *kept > 0)) continue;
    const CellValue value = measure_cell(numbers_, row.cells[column.cell], column);
    if (value.kind != CellKind::value || !is_possible(column.quantity, value.value)) continue;
    kept = kept_value(column.quantity, value.value);
    summary_.add_column(name_of(column.quantity), layout_.names[column.cell]);
  }
}

/// If the legend names no quantity, only a unit of power in the cells settles it. Per cent could
/// be utilisation, memory or a fan.
RowResult RowParser::measure_series(const TableRow& row, std::size_t at, Legend& legend,
                                    Sample& out) {
  if (legend.is_unrelated || row.cells[at].empty()) return {};
  if (!legend.measurement) {
    const std::optional<NumberWithUnit> value = numbers_.read(row.cells[at]);
    if (!value || !unit_factor(power, value->unit)) return {};
    legend.measurement = ColumnUse{power};
  }
  ColumnUse column = *legend.measurement;
  column.cell = at;
  if (legend.is_partition && column.quantity == tensor) return {};
  has_.at(column.quantity) = true;
  return measure(row, column, out);
}

RowResult RowParser::identify(const GpuLabels& labels, Sample& out) {
  const Result<unsigned> handle = gpus_.identify(labels);
  if (!handle) return std::unexpected(RowFault{.error = handle.error(), .is_fatal = true});
  out.gpu = *handle;
  return {};
}

/// A recorder that is killed leaves a last line without a line feed, in which "400.25 W" may have
/// become "40". Editors save complete files in that way too, so the earlier rows decide.
RowResult RowParser::check_last_cell(const TableRow& row, unsigned gpu) {
  const std::string_view last = row.cells.back();
  if (gpu >= last_cells_.by_gpu.size()) last_cells_.by_gpu.resize(gpu + std::size_t{1});
  std::string& previous = last_cells_.by_gpu[gpu];
  if (row.has_line_end) {
    previous = last;
    last_cells_.shortest = std::min(last_cells_.shortest, last.size());
    last_cells_.longest = std::max(last_cells_.longest, last.size());
    return {};
  }
  const std::size_t at = row.cells.size() - 1;
  const Header& header = layout_.header;
  const bool is_used = layout_.shape == TableLayout::Shape::columns ||
                       std::ranges::count(header.columns, at, &ColumnUse::cell) > 0 ||
                       std::ranges::count(header.fallbacks, at, &ColumnUse::cell) > 0 ||
                       std::ranges::count(header.roles, std::optional(at)) > 0;
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  const bool ends_in_number = last.empty() || is_digit(last.back()) || last.back() == '.';
  if (!ends_in_number || last_cells_.longest == 0) return {};
  const bool lost_unit =
      !previous.empty() && is_digit(previous.front()) && !is_digit(previous.back());
  const bool is_prefix = last.size() < previous.size() && previous.starts_with(last);
  if (lost_unit || is_prefix || (is_used && last.size() < last_cells_.shortest))
    return skipped_row(SkipReason::damaged);
  if (is_used && last.size() < previous.size())
    summary_.add_note({"no_line_end", recording_phrase::no_line_end.format_all(row.line)});
  return {};
}

RowResult RowParser::read_gpu_row(const TableRow& row, std::vector<Sample>& out) {
  DAYMARK_TRY(GpuLabels labels, labels_of(row));
  Sample& sample = out.emplace_back();
  for (const ColumnUse& column : layout_.header.columns)
    DAYMARK_CHECK(measure(row, column, sample));
  measure_fallbacks(row, sample);
  const auto is_lost = [](std::string_view text) { return text.contains("GPU is lost"); };
  if (!has_any_value(sample) && std::ranges::any_of(row.cells, is_lost))
    return skipped_row(SkipReason::damaged);
  // The tensor activity of one MIG instance is not that of the GPU.
  if (!cell(row, ColumnRole::partition).empty()) sample.tensor_active.reset();
  const auto is_secondary = [](std::string_view text) { return text.ends_with("(Secondary die)"); };
  if (!sample.watts) labels.is_second_die = std::ranges::any_of(row.cells, is_secondary);
  return identify(labels, sample);
}

RowResult RowParser::read_columns(const TableRow& row, std::vector<Sample>& out) {
  std::unordered_map<unsigned, std::size_t> places;
  for (std::size_t at = 0; at < std::min(layout_.legends.size(), row.cells.size()); ++at) {
    Legend& legend = layout_.legends[at];
    if (!legend.names_gpu()) continue;
    Sample value;
    DAYMARK_CHECK(measure_series(row, at, legend, value));
    if (!has_any_value(value)) continue;
    const Quantity quantity = legend.measurement.value_or(ColumnUse{}).quantity;
    if (!column_gpus_[at]) {
      DAYMARK_CHECK(identify(legend.labels(), value));
      column_gpus_[at] = value.gpu;
      if (summary_.columns.size() < 16) summary_.add_column(name_of(quantity), layout_.names[at]);
    }
    value.gpu = column_gpus_[at].value_or(0);
    const auto [place, is_new] = places.try_emplace(value.gpu, out.size());
    if (is_new) out.emplace_back().gpu = value.gpu;
    std::optional<double>& kept = value_in(out[place->second], quantity);
    if (kept && legend.uuid.empty() && !legend.is_partition)
      return unclear_series(layout_.names[at], "names the same GPU as an earlier column");
    kept = std::max(kept, value_in(value, quantity));
  }
  return out.empty() ? RowResult(skipped_row(SkipReason::unused)) : RowResult();
}

RowResult RowParser::read_value_row(const TableRow& row, std::vector<Sample>& out) {
  const std::string_view name = cell(row, ColumnRole::series);
  const auto [found, is_new] = series_.try_emplace(std::string(name));
  Legend& legend = found->second;
  if (is_new) legend = read_legend(name);
  Sample& sample = out.emplace_back();
  const std::size_t at = layout_.header.cell_of(ColumnRole::value).value_or(0);
  DAYMARK_CHECK(measure_series(row, at, legend, sample));
  if (!cell(row, ColumnRole::partition).empty()) sample.tensor_active.reset();
  if (!has_any_value(sample)) return skipped_row(SkipReason::unused);
  if (layout_.header.names_gpus()) {
    DAYMARK_TRY(const GpuLabels labels, labels_of(row));
    return identify(labels, sample);
  }
  return legend.names_gpu() ? identify(legend.labels(), sample)
                            : unclear_series(name, "names no GPU");
}

RowResult RowParser::read(const TableRow& row, std::vector<Sample>& out) {
  out.clear();
  row_notes_ = {};
  std::optional<Millis> at;
  if (layout_.header.cell_of(ColumnRole::time) || layout_.time_words > 0) {
    DAYMARK_TRY(at, time_of(row));
  }
  if (layout_.shape == TableLayout::Shape::columns) {
    DAYMARK_CHECK(read_columns(row, out));
  } else if (layout_.shape == TableLayout::Shape::values) {
    DAYMARK_CHECK(read_value_row(row, out));
  } else {
    DAYMARK_CHECK(read_gpu_row(row, out));
  }
  DAYMARK_CHECK(check_last_cell(row, out.back().gpu));
  if (!at) {
    const std::uint64_t partition = gpu_index_in(cell(row, ColumnRole::partition)).value_or(0);
    at = rounds_.time_of(host_of(row), partition << 32U | out.back().gpu);
  } else if (!first_time_) {
    first_time_ = at;
  }
  for (Sample& sample : out)
    sample.at = *at;
  notes_.missing += row_notes_.missing;
  notes_.impossible += row_notes_.impossible;
  return {};
}

std::vector<std::string> RowParser::unused_columns() const {
  std::vector<std::string> out;
  out.reserve(layout_.names.size());
  for (const ColumnUse& column : layout_.header.wrong_units)
    out.push_back(shown_cell(layout_.names[column.cell]));
  for (std::size_t at = 0; at < column_gpus_.size(); ++at) {
    const bool has_role = std::ranges::count(layout_.header.roles, std::optional(at)) > 0;
    if (!column_gpus_[at] && !has_role && !layout_.names[at].empty())
      out.push_back(shown_cell(layout_.names[at]));
  }
  return out;
}

}  // namespace daymark::usage::internal
