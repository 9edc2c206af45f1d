#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/accounting_lines_internal.h"

namespace daymark::usage::internal {

namespace {

using Column = AccountingColumn;

constexpr std::array<std::string_view, static_cast<std::size_t>(Column::count)> accounting_names{
    "jobidraw",  "jobid",   "user",       "account", "partition",         "state",
    "alloctres", "reqtres", "elapsedraw", "elapsed", "consumedenergyraw", "nnodes"};

constexpr int title_lines = 20;

/// "Job ID Raw" is jobidraw.
std::string plain_name(std::string_view column) {
  std::string out = ascii_lower(column);
  std::erase_if(out, [](char c) { return c == ' ' || c == '_'; });
  return out;
}

}  // namespace

AccountingLines::AccountingLines(const std::string& text) : input_(text), table_(input_) {}

/// Whether the cells are names of columns, one of them that of jobs.
bool AccountingLines::take_names() {
  places_ = {};
  for (std::size_t i = 0; i < cells_.size(); ++i) {
    const auto* const name = std::ranges::find(accounting_names, plain_name(cells_[i]));
    if (name == accounting_names.end()) continue;
    auto& known = places_.at(static_cast<std::size_t>(name - accounting_names.begin()));
    if (!known) known = i;
  }
  return has(Column::raw_id) || has(Column::id);
}

Result<void> AccountingLines::find_names() {
  for (int line = 0; line < title_lines; ++line) {
    DAYMARK_TRY(const bool more, table_.next(cells_));
    if (!more) break;
    if (take_names()) {
      width_ = cells_.size();
      return ok();
    }
    table_.forget_separator();
  }
  return fail(errc::accounting_header);
}

Result<bool> AccountingLines::next() {
  if (width_ == 0) DAYMARK_CHECK(find_names());
  while (true) {
    DAYMARK_TRY(const bool more, table_.next(cells_));
    if (!more || cells_.size() == width_) return more;
    ++broken_;
  }
}

std::string_view AccountingLines::cell(Column column) const {
  return has(column) ? cells_[*place(column)] : std::string_view();
}

Result<std::optional<double>> AccountingLines::figure(Column column) const {
  const Cell read = read_number(cell(column), 1, false);
  if (read.kind == CellKind::missing) return std::nullopt;
  // Slurm counts in whole numbers: 93.784 has lost its meaning in a spreadsheet.
  const bool is_count = read.value >= 0 && read.value == std::floor(read.value);
  if (read.kind == CellKind::wrong || !is_count) return fail(errc::number_malformed);
  return read.value;
}

std::string AccountingLines::where(Column column) const {
  return fmt::format("line {}, column {}: \"{}\"", number(),
                     accounting_names.at(static_cast<std::size_t>(column)), cell(column));
}

}  // namespace daymark::usage::internal
