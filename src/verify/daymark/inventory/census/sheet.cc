// Reads hand-maintained tables with arbitrary columns.
#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/cbor/head_internal.h"
#include "daymark/inventory/census/errors.h"
#include "daymark/inventory/census/readers_internal.h"
#include "daymark/inventory/census/sheet_columns_internal.h"
#include "daymark/inventory/census/vocabulary.h"

namespace daymark::census::internal {

namespace {

constexpr std::uint32_t count_of_row_max = 100'000;
constexpr std::size_t shown_of_line = 160;

/// Splits a cell with several serials. A space is not a separator, because a serial may contain
/// one.
std::vector<std::string> parts_of(std::string_view cell) {
  constexpr std::string_view between = ",;|\n";
  std::vector<std::string> out;
  const std::string whole = unformatted(cell);
  cell = whole;
  while (!cell.empty()) {
    const std::size_t end = std::min(cell.find_first_of(between), cell.size());
    if (std::string part = clean_value(cell.substr(0, end)); !part.empty())
      out.push_back(std::move(part));
    cell.remove_prefix(std::min(end + 1, cell.size()));
  }
  return out;
}

/// Converts the rows of one table to entries.
class SheetReader {
 public:
  SheetReader(NamedTable& table, const ReadOptions& options, ParsedList& out)
      : table_(table), options_(options), out_(out) {}

  Outcome<void> read() {
    while (true) {
      DAYMARK_TRY(const bool more, table_.next());
      if (!more) break;
      DAYMARK_CHECK(take_row());
    }
    settle_doubts();
    return {};
  }

 private:
  [[nodiscard]] std::string cell(std::size_t column) const {
    return clean_value(table_.cell(column));
  }

  /// Returns the facts that apply to all GPUs in the row.
  [[nodiscard]] Entry common() const {
    Entry out;
    out.line = table_.line();
    for (std::size_t i = 0; i < fact_count; ++i)
      out.facts.texts.at(i) = cell(i);
    out.facts[Fact::serial].clear();
    std::string& model = out.facts[Fact::model];
    std::string& host = out.facts[Fact::host];
    if (std::string own = cell(sheet_gpu_model); !own.empty()) model = std::move(own);
    // "name" is the host if there is also a model, as in asset lists. Otherwise it is the model, as
    // in nvidia-smi's CSV.
    const std::string name = cell(sheet_name);
    if (model.empty()) {
      model = name;
    } else if (host.empty() && !names_accelerator(name)) {
      host = name;
    }
    if (host.empty()) host = options_.host;
    return out;
  }

  [[nodiscard]] std::vector<std::string> serials() const {
    std::vector<std::string> out = parts_of(table_.cell(static_cast<std::size_t>(Fact::serial)));
    for (std::size_t i = 0; i < serials_of_row; ++i) {
      const std::string one = cell(sheet_first_serial + i);
      if (!one.empty()) out.push_back(unformatted(one));
    }
    return out;
  }

  /// Returns nullopt if the table has no count column or the cell is not a valid count.
  [[nodiscard]] std::optional<std::uint32_t> count() const {
    const std::optional<double> number = table_.number(sheet_count);
    if (!number || *number < 0 || *number > count_of_row_max) return std::nullopt;
    return static_cast<std::uint32_t>(*number);
  }

  Outcome<void> take_row() {
    Entry entry = common();
    const std::vector<std::string> named = serials();
    for (const std::string& serial : named) {
      if (!is_rounded(serial)) continue;
      return refuse(errc::census_rounded, out_.list.file,
                    fmt::format("line {}: {}", entry.line, serial));
    }
    const std::uint32_t alike = count().value_or(1);
    // If several GPUs have one serial, it is the serial of their server.
    const bool is_machine = named.size() <= 1 && entry.facts[Fact::uuid].empty() &&
                            (alike != 1 || names_machine(entry.facts[Fact::model]));
    if (is_machine) entry.count = alike == 1 ? 0 : alike;
    if (is_machine || named.empty()) {
      keep(std::move(entry));
      return {};
    }
    if (named.size() > 1) entry.facts[Fact::uuid].clear();
    for (const std::string& serial : named) {
      entry.facts[Fact::serial] = serial;
      keep(entry);
    }
    return {};
  }

  void keep(Entry entry) {
    const std::string& model = entry.facts[Fact::model];
    if (!entry.is_named() && entry.facts[Fact::host].empty()) {
      return pass_over(out_, entry.line,
                       model.empty() ? "it has neither a serial number nor a host" : model);
    }
    // A row without a serial, UUID or count describes either its host or a GPU whose serial was
    // omitted.
    if (!entry.is_named() && !count() && !names_accelerator(model)) entry.count = 0;
    const std::string words = model + " " + cell(sheet_words);
    const bool is_sure = entry.count == 0 || model.empty() || options_.every_line ||
                         names_accelerator(words) || !entry.facts[Fact::uuid].empty();
    has_sure_ = has_sure_ || (is_sure && entry.count > 0 && !model.empty());
    if (!is_sure) doubtful_.push_back(out_.list.entries.size());
    out_.list.entries.push_back(std::move(entry));
  }

  /// Part numbers don't show whether a row is a GPU. If no model is recognised, all rows are kept.
  /// Otherwise the unrecognised rows are skipped.
  void settle_doubts() {
    if (!has_sure_ || doubtful_.empty()) return;
    std::vector<Entry>& entries = out_.list.entries;
    for (const std::size_t place : doubtful_) {
      pass_over(out_, entries[place].line, entries[place].facts[Fact::model]);
      entries[place].line = 0;
    }
    std::erase_if(entries, [](const Entry& entry) { return entry.line == 0; });
  }

  NamedTable& table_;
  const ReadOptions& options_;
  ParsedList& out_;
  std::vector<std::size_t> doubtful_;
  bool has_sure_ = false;
};

/// Explains why no layout matches. Errors: errc::csv_malformed if it is not a table, otherwise
/// errc::census_columns.
Outcome<void> explain_columns(std::string_view text, const std::string& file) {
  NamedTable any(text, file);
  const std::string_view none = "\n";
  const Outcome<void> opened = any.open({{{none}}});
  std::ispanstream input{std::span<const char>(text)};
  TableReader table(input);
  std::vector<std::string_view> cells;
  const Result<bool> first = table.next(cells);
  if (!first) return opened;
  if (!*first) return refuse(errc::census_list, file, "it is empty");
  const std::string line = fmt::format("{}", fmt::join(cells, ", "));
  if (!cbor::internal::is_utf8(bytes_of(line))) {
    return refuse(errc::csv_malformed, file, "the table is not UTF-8: save it as CSV UTF-8");
  }
  return refuse(errc::census_columns, file,
                fmt::format("the first line is \"{}\"", shortened(line, shown_of_line)));
}

}  // namespace

Outcome<void> read_sheet(std::string_view text, const ReadOptions& options, ParsedList& out) {
  for (const SheetForm& form : sheet_forms()) {
    NamedTable table(text, out.list.file);
    if (!table.open(sheet_columns(form, options))) continue;
    return SheetReader(table, options, out).read();
  }
  return explain_columns(text, out.list.file);
}

}  // namespace daymark::census::internal
