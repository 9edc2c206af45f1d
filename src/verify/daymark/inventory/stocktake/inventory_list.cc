#include "daymark/inventory/stocktake/inventory_list.h"

#include <algorithm>
#include <array>
#include <deque>
#include <functional>

#include <fmt/format.h>

#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/list_input.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/file_format_internal.h"
#include "daymark/inventory/stocktake/image/machine_list.h"
#include "daymark/inventory/stocktake/image/phrases_internal.h"
#include "daymark/inventory/stocktake/phrases_internal.h"
#include "daymark/inventory/stocktake/server_rows.h"

namespace daymark::stocktake {

namespace {

/// The stocktake has its own error codes for the faults of a table.
Failure as_stocktake_failure(Failure failure) {
  constexpr auto codes =
      std::to_array<std::pair<Errc, Errc>>({{errc::census_columns, errc::shipping_column},
                                            {errc::census_count_column, errc::shipping_column},
                                            {errc::census_count_scope, errc::shipping_column},
                                            {errc::census_rounded, errc::shipping_rounded},
                                            {errc::census_range, errc::shipping_range},
                                            {errc::census_serial, errc::shipping_serial},
                                            {errc::census_row_numbers, errc::shipping_rows},
                                            {errc::census_count, errc::shipping_count}});
  Errc& code = failure.error.code;
  const auto* const found = std::ranges::find(codes, code, &std::pair<Errc, Errc>::first);
  if (found != codes.end()) code = found->second;
  if (code == errc::census_list && failure.detail == "it is empty") code = errc::shipping_empty;
  return failure;
}

/// Converts the entries of a list to the GPUs that a stocktake expects.
class ExpectedGpuCollector {
 public:
  /// `machines` may be null.
  ExpectedGpuCollector(std::string file, MachineReader* machines)
      : file_(std::move(file)), machines_(machines) {}

  Outcome<InventoryList> read(std::string_view content, census::ReadOptions options) && {
    options.with_details = true;
    options.take_entry = std::bind_front(&ExpectedGpuCollector::add, this);
    auto parsed = census::read_list_of_any_host(content, file_, std::move(options));
    if (!parsed) return std::unexpected(as_stocktake_failure(std::move(parsed.error())));
    return std::move(*this).collect(*std::move(parsed));
  }

  /// Takes an entry of a table while the table is being read.
  void add(const census::Entry& entry, const census::EntryDetails& details) {
    if (state_) state_ = take(entry, details, details.note);
  }

  Outcome<InventoryList> collect(census::ParsedList parsed) && {
    parsed_ = std::move(parsed);
    for (std::size_t i = 0; i < parsed_.list.entries.size() && state_; ++i) {
      const census::Entry& entry = parsed_.list.entries[i];
      state_ = parsed_.details.empty() ? take(entry, {}, entry.facts[census::Fact::host])
                                       : take(entry, parsed_.details[i], parsed_.details[i].note);
    }
    DAYMARK_CHECK(state_);
    out_.summary = parsed_.summary;
    out_.mappings = parsed_.mappings;
    for (const LeftOut& row : left_out_)
      leave_out(row);
    out_.accelerators.reserve(expected_.size());
    for (; !expected_.empty(); expected_.pop_front())
      out_.accelerators.push_back(std::move(expected_.front()));
    find_doubled();
    for (const UsedColumn& column : out_.summary.columns) {
      const bool is_server = column.meaning == "server serial" && out_.servers > 0;
      if (column.meaning == "serial" || is_server) out_.columns.push_back(column.name);
    }
    if (out_.accelerators.empty()) return std::unexpected(why_empty());
    add_skipped_lines();
    std::ranges::stable_sort(out_.doubled, {}, &DuplicateSerial::lines);
    if (out_.gpus_without_serial > 0) {
      const std::uint64_t all = out_.gpus_without_serial + out_.accelerators.size();
      out_.summary.add_note(
          {"gpus_without_serial",
           phrase::listed_gpus_without_serial.format_all(out_.gpus_without_serial, all), true});
    }
    return std::move(out_);
  }

 private:
  struct Mention {
    std::uint32_t line = 0;
    std::uint32_t index = 0;  ///< Into InventoryList::accelerators.
  };

  /// A row that the reader used, but that has no serial to check.
  struct LeftOut {
    std::uint64_t line = 0;
    std::uint64_t gpus = 0;
    bool is_described = false;
    std::string sheet;
    std::string text;
  };

  /// A server that its TPM identifies needs no serial.
  [[nodiscard]] std::string server_name(const census::Entry& entry,
                                        const census::EntryDetails& details) const {
    return machines_ != nullptr && details.chassis.empty() ? MachineReader::name_of(entry, details)
                                                           : details.chassis;
  }

  Outcome<void> take(const census::Entry& entry, const census::EntryDetails& details,
                     const std::string& note) {
    const bool is_server = !entry.is_named() && entry.count > 0;
    const std::string written =
        is_server ? server_name(entry, details) : entry.facts[census::Fact::serial];
    const std::string normal = normal_serial(written);
    if (normal.empty()) {
      const std::string& model = entry.facts[census::Fact::model];
      left_out_.push_back({entry.line, census::count_gpus(entry),
                           !details.chassis.empty() || !model.empty(), details.sheet,
                           entry.facts[census::Fact::host] + " " + model});
      return {};
    }
    // The note keeps the serial's original spelling, so that the auditor can find the row.
    const std::string spelling = normal == written ? "" : written + (note.empty() ? "" : "; ");
    const ExpectedAccelerator row{
        is_server ? server_row(normal) : normal,
        internal::fit_text(entry.facts[census::Fact::model], model_size_max),
        internal::fit_text(entry.facts[census::Fact::site], name_size_max),
        internal::fit_text(spelling + note, note_size_max)};
    if (row.serial.size() > serial_size_max || !internal::is_plain_text(row.serial)) {
      return refuse(errc::shipping_serial, file_,
                    fmt::format("line {}: \"{}\"", entry.line,
                                internal::fit_text(written, 2 * serial_size_max)));
    }
    const std::uint64_t count = census::count_gpus(entry);
    if (expected_.size() + count > expected_max) return refuse(errc::shipping_size, file_);
    if (machines_ != nullptr) DAYMARK_CHECK(machines_->add(entry, details, row));
    const auto index = static_cast<std::uint32_t>(expected_.size());
    mentions_.push_back({static_cast<std::uint32_t>(entry.line), index});
    if (row.serial != written) spellings_.emplace_back(index, written);
    expected_.insert(expected_.end(), count, row);
    if (is_server) ++out_.servers;
    return {};
  }

  void add_doubled(std::span<const Mention> mentions) {
    const std::uint32_t index = mentions[0].index;
    const auto spelling = std::ranges::lower_bound(spellings_, index, {},
                                                   &std::pair<std::uint32_t, std::string>::first);
    const bool has_own = spelling != spellings_.end() && spelling->first == index;
    const std::string& written = has_own ? spelling->second : out_.accelerators[index].serial;
    out_.doubled.push_back({normal_serial(written), {}, written});
    std::ranges::transform(mentions, std::back_inserter(out_.doubled.back().lines), &Mention::line);
  }

  void find_doubled() {
    const auto serial_of = [&](const Mention& one) -> const std::string& {
      return out_.accelerators[one.index].serial;
    };
    std::ranges::stable_sort(mentions_, {}, serial_of);
    for (auto first = mentions_.begin(); first != mentions_.end();) {
      const auto end = std::find_if(first, mentions_.end(), [&](const Mention& one) {
        return serial_of(one) != serial_of(*first);
      });
      if (end - first > 1) add_doubled({first, end});
      first = end;
    }
  }

  void leave_out(const LeftOut& row) {
    out_.gpus_without_serial += row.gpus;
    const bool is_machine =
        row.gpus == 0 && (parsed_.list.kind != census::ListKind::sheet || row.is_described);
    if (!is_machine) out_.without.push_back(row.line);
    if (out_.summary.rows_used == 0) return;
    --out_.summary.rows_used;
    out_.summary.skip(is_machine ? SkipReason::not_accelerator : SkipReason::no_serial,
                      {row.line, row.sheet}, row.text);
  }

  void add_skipped_lines() {
    for (const SkippedRows& rows : parsed_.summary.skipped) {
      if (!may_hide_data(rows.reason)) continue;
      for (const SkippedRow& row : rows.examples)
        out_.without.push_back(row.line);
    }
    std::ranges::sort(out_.without);
  }

  [[nodiscard]] Failure why_empty() const {
    const census::List& list = parsed_.list;
    if (out_.gpus_without_serial == 0) {
      const std::string reason = in_language(census::why_no_gpus(parsed_), Language::english);
      return refuse(errc::shipping_empty, list.file, reason).error();
    }
    Errc code = out_.columns.empty() ? errc::shipping_column : errc::shipping_empty;
    if (list.kind == census::ListKind::slurm || list.kind == census::ListKind::kubernetes)
      code = errc::census_no_serials;
    return refuse(code, list.file,
                  fmt::format("GPUs listed without a serial number: {}", out_.gpus_without_serial))
        .error();
  }

  std::string file_;
  MachineReader* machines_;
  census::ParsedList parsed_;
  InventoryList out_;
  Outcome<void> state_;
  std::deque<ExpectedAccelerator> expected_;  ///< Unlike a vector, it grows without a copy.
  std::vector<Mention> mentions_;
  std::deque<std::pair<std::uint32_t, std::string>> spellings_;  ///< Where they differ, by index.
  std::vector<LeftOut> left_out_;
};

}  // namespace

Outcome<InventoryList> parse_inventory_list(std::string_view content, const std::string& subject,
                                            census::ReadOptions options) {
  return ExpectedGpuCollector(subject, nullptr).read(content, std::move(options));
}

Outcome<InventoryList> parse_machine_list(std::string_view content, const std::string& subject,
                                          census::ReadOptions options) {
  MachineReader machines(subject);
  options.extra_column = MachineReader::meaning_of_column;
  DAYMARK_TRY(InventoryList out,
              ExpectedGpuCollector(subject, &machines).read(content, std::move(options)));
  out.machines = std::make_shared<const MachineList>(std::move(machines).finish());
  const auto is_partly_named = [](const ListedMachine& one) {
    const auto is_gpu = [](const std::string& row) { return chassis_of(row).empty(); };
    return std::ranges::any_of(one.rows, is_gpu) && !std::ranges::all_of(one.rows, is_gpu);
  };
  const std::vector<ListedMachine>& all = out.machines->drawn;
  if (const auto first = std::ranges::find_if(all, is_partly_named); first != all.end()) {
    out.summary.add_note({"gpus_without_serial",
                          image_phrase::partly_named.format_all(
                              std::ranges::count_if(all, is_partly_named), first->name),
                          true});
  }

  return out;
}

Outcome<InventoryList> parse_shipping_list(std::string_view text, const std::string& subject,
                                           const std::vector<std::string>& columns) {
  census::ReadOptions options;
  for (const std::string& name : columns)
    census::add_serial_column(name, options);
  return parse_inventory_list(text, subject, std::move(options));
}

}  // namespace daymark::stocktake
