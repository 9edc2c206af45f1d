// Reads the lines of a telemetry table, and accounts for each of them.
#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/errors.h"
#include "daymark/base/input/fold_width.h"
#include "daymark/base/input/host_list.h"
#include "daymark/base/input/table_reader.h"
#include "daymark/base/text.h"
#include "daymark/usage/account/recording_phrases_internal.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/telemetry_source_internal.h"
#include "daymark/usage/telemetry/telemetry_table_internal.h"

namespace daymark::usage::internal {

namespace {

/// The most rows above the first header.
constexpr std::uint64_t telemetry_titles_max = 200;

bool has_non_ascii(std::string_view text) {
  const char* const end = text.data() + text.size();
  for (const char* at = text.data(); at != end; ++at) {
    if (static_cast<unsigned char>(*at) >= 0x80) return true;
  }
  return false;
}

/// A quick test, so that the error messages in a long recording are not searched for column names.
bool may_be_table_header(std::string_view line) {
  const std::string lower = ascii_lower(line);
  return lower.contains("power") || lower.contains("pwr") || lower.contains("time") ||
         lower.contains("功") || lower.contains("entity") || lower.contains("gpu ");
}

/// Returns the host in "ops@node2:~$ …" or "[ops@node2 ~]# …", or nothing for another line.
std::string_view host_in_prompt(std::string_view line) {
  const std::size_t at = line.find('@');
  const std::size_t end = line.find_first_of(": ", at);
  const bool is_prompt =
      at < line.find_first_of(" ,;") && line.find_first_of("$#", end) != std::string_view::npos;
  return is_prompt ? line.substr(at + 1, end - at - 1) : std::string_view();
}

bool starts_with_digit(std::string_view cell) {
  return !cell.empty() && cell[0] >= '0' && cell[0] <= '9';
}

/// Recognises a row of values, without its host, while the columns are still unknown.
bool looks_like_sample_row(std::string line) {
  std::ranges::replace(line, ',', ' ');
  const Cells words = words_of(line);
  return std::ranges::count_if(words, starts_with_digit) >= 3 &&
         (starts_with_digit(words[0]) || words[0].starts_with("GPU") || line.contains(" W"));
}

class TableSource final : public SampleSource {
 public:
  TableSource(std::istream& input, const TelemetryOptions& options, bool is_live)
      : table_(input),
        parser_(gpus_, summary_, notes_, options.time_zone),
        has_stated_interval_(options.sample_interval.has_value()) {
    if (options.sample_interval) parser_.rounds().set_interval(*options.sample_interval);
    if (is_live) parser_.limit_span();
  }

  [[nodiscard]] Outcome<void> find_header();
  [[nodiscard]] Result<std::optional<Sample>> next() override;

  [[nodiscard]] std::uint64_t line() const override { return table_.line(); }

  [[nodiscard]] bool has(Quantity quantity) const override { return parser_.has(quantity); }

  [[nodiscard]] bool has_whole_samples() const override { return parser_.has_whole_samples(); }

  [[nodiscard]] bool has_local_times() const override { return parser_.has_local_times(); }

  [[nodiscard]] bool counts_from_start() const override { return parser_.counts_from_start(); }

  [[nodiscard]] bool has_header_between(std::uint64_t first, std::uint64_t last) const override {
    const auto next = std::ranges::upper_bound(header_lines_, first);
    return next != header_lines_.end() && *next < last;
  }

 private:
  void skip(SkipReason reason) {
    if (reason == SkipReason::header) header_lines_.push_back(static_cast<std::uint32_t>(line()));
    summary_.skip(reason, {table_.line()}, table_.text());
  }

  [[nodiscard]] Result<bool> read_line();
  [[nodiscard]] TableLayout layout_of_line() const;
  [[nodiscard]] Failure header_failure(const TableLayout& layout) const;
  void use_layout(TableLayout layout);
  void take_title();
  [[nodiscard]] bool take_host_title();
  [[nodiscard]] RowResult read_samples();
  void note_files();
  void split_row();
  [[nodiscard]] RowResult read_row();
  [[nodiscard]] bool take_joined_header();
  [[nodiscard]] Result<void> take_new_header();
  [[nodiscard]] Result<bool> take_other_line();
  [[nodiscard]] Result<void> take_fault(RowFault fault);
  [[nodiscard]] Result<void> take_npu_line();
  [[nodiscard]] Result<void> take_line();
  void drop_npu_half();
  [[nodiscard]] Result<void> finish();

  TableReader table_;
  RowParser parser_;
  NpuInfoLines npu_lines_;
  TableRow row_;
  std::string_view text_;  ///< The current line, with ASCII forms.
  std::string plain_text_;
  std::vector<std::string> plain_cells_;
  std::string header_text_;
  std::string file_;  ///< From the last line such as "==> node1.csv <==".
  /// From the last title that names a file or hosts. Several hosts have printed the same rows.
  std::vector<std::string> hosts_;
  std::string first_prompt_host_;
  std::map<std::string, int> rows_above_header_;  ///< By the host that pdsh named.
  std::uint64_t rule_row_ = 0;  ///< The last rule with which clush or dshbak begin a heading.
  bool is_in_heading_ = false;
  std::vector<std::uint32_t> header_lines_;
  std::string first_host_;  ///< From the first row that has a host or file outside its cells.
  bool has_several_files_ = false;
  std::string other_text_;  ///< The last line that was found not to be a header.
  std::uint64_t header_row_ = 0;
  std::size_t width_min_ = 0;
  std::size_t width_max_ = 0;
  std::vector<Sample> samples_;
  std::size_t samples_returned_ = 0;
  std::uint64_t sample_rows_ = 0;
  std::uint64_t malformed_rows_ = 0;
  std::optional<RowFault> first_fault_;
  std::optional<SkippedRow> npu_half_;  ///< The first line of a chip, until its second is read.
  bool has_stated_interval_;
  std::optional<InputNote> interval_note_;
};

Result<bool> TableSource::read_line() {
  DAYMARK_TRY(const bool more, table_.next_or_damaged(row_.cells));
  if (!more) return false;
  if (line() > telemetry_lines_max) {
    error_detail_ = "the limit is 20,000,000 lines";
    return fail(errc::telemetry_size, field::line);
  }
  ++summary_.rows_read;
  row_.line = line();
  row_.has_line_end = table_.has_line_end();
  text_ = table_.text();
  if (!has_non_ascii(text_)) return true;
  plain_text_ = fold_width(text_);
  text_ = plain_text_;
  plain_cells_.resize(row_.cells.size());
  for (std::size_t i = 0; i < row_.cells.size(); ++i) {
    plain_cells_[i] = fold_width(row_.cells[i]);
    row_.cells[i] = trim(plain_cells_[i]);
  }
  return true;
}

TableLayout TableSource::layout_of_line() const {
  const bool may_lack_times = has_stated_interval_ || interval_note_ || summary_.rows_used > 0;
  return read_layout(text_, '\0', may_lack_times);
}

Failure TableSource::header_failure(const TableLayout& layout) const {
  const auto failure = [&](Errc code, std::size_t offset, const std::string& detail) {
    return Failure(Error{code, field::telemetry, static_cast<std::uint32_t>(offset)}, "",
                   fmt::format("line {}: {}", line(), sanitise(detail)));
  };
  if (const std::optional<std::size_t> cell = layout.header.misspelt) {
    const std::string& name = layout.names[*cell];
    const std::size_t at = std::min(text_.rfind(name), text_.size());
    return failure(
        errc::telemetry_header, table_.offset() + at,
        fmt::format("\"{}\" is not a known column name, or appears twice", utf8_prefix(name, 40)));
  }
  const std::vector<ColumnUse>& wrong = layout.header.wrong_units;
  const auto unit = std::ranges::find(wrong, power, &ColumnUse::quantity);
  if (unit != wrong.end() && !layout.header.has(power)) {
    return failure(
        errc::telemetry_unit, 0,
        fmt::format("\"{}\" is not in W, mW or kW", utf8_prefix(layout.names[unit->cell], 40)));
  }
  return failure(errc::telemetry_header, 0, "the header has " + layout.missing_columns());
}

void TableSource::use_layout(TableLayout layout) {
  table_.set_separator(layout.separator);
  width_max_ = width_min_ = layout.names.size();
  while (layout.names[width_min_ - 1].empty())
    --width_min_;
  header_text_ = text_;
  parser_.set_layout(std::move(layout));
}

/// Takes the line that `head`, `tail`, `clush -b` or `dshbak` print above each file or host. A
/// shell's prompt also names the host, but that line remains to be taken.
bool TableSource::take_host_title() {
  const std::string_view text = trim(text_);
  const bool is_below_rule = rule_row_ + 1 == summary_.rows_read && rule_row_ > 0;
  std::vector<std::string> hosts =
      is_below_rule ? hosts_in_heading(text) : std::vector<std::string>();
  if (is_heading_rule(text) && !std::exchange(is_in_heading_, false))
    rule_row_ = summary_.rows_read;
  if (text.starts_with("==> ") && text.ends_with(" <==")) hosts = {file_ = trim(text, "=<> ")};
  if (const std::string_view host = host_in_prompt(text); !host.empty()) {
    if (first_prompt_host_.empty()) first_prompt_host_ = host;
    hosts_ = {std::string(host == first_prompt_host_ ? "" : host)};
  }
  if (hosts.empty() || trim(text, "0123456789.").empty()) return false;
  hosts_ = std::move(hosts);
  is_in_heading_ = is_below_rule;
  skip(SkipReason::title);
  return true;
}

/// Adds a note if the GPUs can be told apart only by the names of their files.
void TableSource::note_files() {
  if (has_several_files_ || row_.host.empty()) return;
  if (first_host_.empty()) first_host_ = row_.host;
  if (row_.host == first_host_) return;
  has_several_files_ = true;
  const Header& header = parser_.layout().header;
  const bool is_file = row_.host == file_ ||
                       (is_file_name(row_.host) && !text_.contains(std::string(row_.host) + ": "));
  if (is_file && !header.cell_of(ColumnRole::uuid) && !header.cell_of(ColumnRole::host))
    summary_.add_note({"files_as_hosts", recording_phrase::files_as_hosts});
}

/// A line above the header may give the time of the first table, or the command that printed it.
void TableSource::take_title() {
  if (take_host_title()) return;
  std::string_view rest = text_;
  const std::string_view host = take_host_prefix(rest);
  if (parser_.take_time_line(rest) || parser_.take_time_line(text_)) return summary_.use();
  const std::optional<Millis> interval = interval_in_command(words_of(text_));
  if (interval && !has_stated_interval_) {
    parser_.rounds().set_interval(*interval);
    interval_note_ = {"interval_from_command",
                      recording_phrase::command_interval.format_all(
                          static_cast<double>(interval->value) / 1000, line())};
  }
  const std::string lower = ascii_lower(text_);
  const bool is_error = lower.contains("unable to ") || lower.contains("gpu is lost");
  // Sorting a file moves its header below the rows.
  const bool is_row_of_host = !host.empty() && looks_like_sample_row(std::string(rest));
  if (is_row_of_host) ++rows_above_header_[std::string(host)];
  const bool is_row =
      table_.separator() != ' ' && std::ranges::count_if(row_.cells, starts_with_digit) >= 3;
  skip(is_error || is_row ? SkipReason::damaged : SkipReason::title);
}

Outcome<void> TableSource::find_header() {
  Failure failure(Error{errc::telemetry_header, field::telemetry, 0}, "",
                  "no line above the rows names the columns. Record without the option noheader, "
                  "and keep the header at the top if you sort the file");
  std::size_t most_known = 1;
  while (summary_.rows_read < telemetry_titles_max) {
    DAYMARK_TRY(const bool more, read_line());
    if (!more) break;
    TableLayout layout = layout_of_line();
    // If the first row is not on line 1, TableReader may have skipped a line such as "sep=;".
    const bool may_be_stated = summary_.rows_read == 1 && line() > 1;
    if (may_be_stated && layout.separator != table_.separator() && table_.separator() != '\0')
      layout = read_layout(text_, table_.separator(), has_stated_interval_);
    if (layout.shape != TableLayout::Shape::none) {
      // Sorting the output of pdsh puts all rows of the first host above its header.
      std::string_view rest = text_;
      if (rows_above_header_[std::string(take_host_prefix(rest))] > 1) break;
      use_layout(std::move(layout));
      header_row_ = summary_.rows_read;
      skip(SkipReason::header);
      return {};
    }
    if (layout.known_columns() > most_known) {
      most_known = layout.known_columns();
      failure = header_failure(layout);
    }
    take_title();
    table_.forget_separator();
  }
  if (summary_.rows_read == 0) failure.detail = "the file is empty";
  return std::unexpected(failure);
}

void TableSource::split_row() {
  const TableLayout& layout = parser_.layout();
  if (row_.cells.empty()) return;
  if (layout.separator != ' ' || text_.contains('"')) {
    if (layout.has_host_prefix) row_.host = take_host_prefix(row_.cells.front());
    return;
  }
  std::string_view rest = text_;
  if (layout.has_host_prefix) row_.host = take_host_prefix(rest);
  row_.time = take_words(rest, layout.time_words);
  row_.cells = aligned_row_cells(rest);
  // One column may hold both a date and a time.
  const std::optional<std::size_t> at = layout.header.cell_of(ColumnRole::time);
  if (at && row_.cells.size() == width_max_ + 1 && row_.cells[*at + 1].contains(':'))
    join_with_next(row_.cells, *at);
  // The name of a model has several words, as in "NVIDIA H100 80GB HBM3".
  constexpr std::size_t model_words_max = 6;
  const std::optional<std::size_t> name = layout.header.cell_of(ColumnRole::model);
  while (name && row_.cells.size() > width_max_ && row_.cells.size() < width_max_ + model_words_max)
    join_with_next(row_.cells, *name);
}

RowResult TableSource::read_samples() {
  DAYMARK_CHECK(parser_.read(row_, samples_));
  std::vector<Sample> more;
  for (std::size_t i = 1; i < hosts_.size() && !parser_.layout().has_host_prefix; ++i) {
    row_.host = hosts_[i];
    DAYMARK_CHECK(parser_.read(row_, more));
    samples_.insert(samples_.end(), more.begin(), more.end());
  }
  return {};
}

RowResult TableSource::read_row() {
  if (row_.cells.empty()) {
    const bool is_null = table_.damage() == RowDamage::null_byte;
    return std::unexpected(
        RowFault{{is_null ? errc::telemetry_value : errc::telemetry_line, field::line, 0}});
  }
  // If the first row ends with a separator that the header lacks, all rows may.
  if (sample_rows_ == 0 && row_.cells.size() == parser_.layout().names.size() + 1 &&
      row_.cells.back().empty())
    width_max_ = row_.cells.size();
  const bool lacks_host = parser_.layout().has_host_prefix && row_.host.empty();
  if (row_.cells.size() < width_min_ || row_.cells.size() > width_max_ || lacks_host) {
    return std::unexpected(RowFault{
        {errc::telemetry_columns, field::telemetry, 0},
        fmt::format("it has {} columns, and the header has {}", row_.cells.size(), width_min_)});
  }
  DAYMARK_CHECK(read_samples());
  samples_returned_ = 0;
  ++sample_rows_;
  times_.add(samples_.front().at.value, line(), table_.text());
  note_files();
  summary_.use();
  return {};
}

/// A recorder that is killed and restarted writes its header after the truncated text, on the same
/// line. Returns true for such a line, which is damaged, and uses its header for the rows below.
bool TableSource::take_joined_header() {
  const TableLayout& current = parser_.layout();
  if (current.has_host_prefix || current.time_words > 0) return false;
  const std::string_view text = trim(text_);
  const std::string_view header = trim(header_text_);
  const bool is_repeated = text.size() > header.size() && text.ends_with(header);
  if (!is_repeated) {
    const std::size_t at = text.find(current.names[0]);
    if (at == 0 || at == std::string_view::npos || text.find_first_of("0123456789") != 0)
      return false;
    TableLayout layout = read_layout(text.substr(at), '\0', true);
    if (layout.shape == TableLayout::Shape::none) return false;
    use_layout(std::move(layout));
    header_text_ = text.substr(at);
  }
  header_row_ = summary_.rows_read;
  return true;
}

/// Files that were joined may have different columns. Rows below an unusable header must not be
/// read by the previous one.
Result<void> TableSource::take_new_header() {
  if (text_ == header_text_ || text_ == other_text_ || !may_be_table_header(text_)) return ok();
  TableLayout layout = layout_of_line();
  if (layout.shape == TableLayout::Shape::none) other_text_ = text_;
  if (layout.shape != TableLayout::Shape::none) {
    use_layout(std::move(layout));
  } else if (layout.known_columns() >= 2 && layout.names.size() == width_min_ &&
             row_.has_line_end && layout.separator == table_.separator() &&
             layout.names[0] == parser_.layout().names[0]) {
    const Failure failure = header_failure(layout);
    error_detail_ = failure.detail;
    return std::unexpected(failure.error);
  }
  return ok();
}

/// Accounts for a line that is not a row of values. Returns false if it is damaged.
Result<bool> TableSource::take_other_line() {
  if (take_host_title()) return true;
  if (take_joined_header()) return false;
  const TableLayout& current = parser_.layout();
  std::string_view rest = text_;
  if (current.has_host_prefix) (void)take_host_prefix(rest);
  (void)take_words(rest, current.time_words);
  if (rest.size() < 64 && parser_.take_time_line(rest)) {
    summary_.use();
    return true;
  }
  const bool is_dmon = current.header.format == TableFormat::nvidia_dmon;
  const bool may_be_units = summary_.rows_read == header_row_ + 1 || current.has_host_prefix;
  bool is_header =
      may_be_units && ((is_dmon && trim(rest).starts_with('#')) || parser_.take_units(row_.cells));
  if (!is_header) DAYMARK_CHECK(take_new_header());
  if (text_ == header_text_) {
    header_row_ = summary_.rows_read;
    is_header = true;
  }
  std::optional<SkipReason> reason = is_header ? SkipReason::header : harmless_line(rest);
  // rocm-smi continues its header and the name of a GPU on indented lines.
  if (!reason && current.header.format == TableFormat::rocm_smi && current.separator == ' ' &&
      (rest.starts_with("    ") || rest.starts_with('\x1b')))
    reason = SkipReason::title;
  if (reason) skip(*reason);
  return reason.has_value();
}

Result<void> TableSource::take_fault(RowFault fault) {
  samples_.clear();
  const bool is_malformed = fault.error.code != Error{}.code;
  if (is_malformed && !fault.is_fatal && !row_.cells.empty()) {
    DAYMARK_TRY(const bool is_taken, take_other_line());
    if (is_taken) return ok();
  }
  fault.error.offset = static_cast<std::uint32_t>(table_.offset());
  if (!fault.detail.empty()) fault.detail.insert(0, ": ");
  fault.detail.insert(0, fmt::format("line {}", line()));
  if (fault.is_fatal) {
    error_detail_ = fault.detail;
    return std::unexpected(fault.error);
  }
  skip(fault.reason);
  // A tool repeats its message about a lost GPU in every round, which does not spoil the other
  // rows.
  const bool is_message = text_.contains("Unable to ") || text_.contains("GPU is lost") ||
                          (!row_.cells.empty() && row_.cells.size() < 2);
  if (is_malformed && !is_message) ++malformed_rows_;
  if (is_malformed && (!first_fault_ || (!is_message && malformed_rows_ == 1)))
    first_fault_ = std::move(fault);
  return ok();
}

void TableSource::drop_npu_half() {
  if (npu_half_) summary_.skip(SkipReason::damaged, {npu_half_->line}, npu_half_->text);
  npu_half_.reset();
}

Result<void> TableSource::take_npu_line() {
  using Kind = NpuInfoLines::Kind;
  std::string_view rest = text_;
  if (parser_.layout().has_host_prefix) row_.host = take_host_prefix(rest);
  const Kind kind = npu_lines_.take(rest);
  RowResult read = std::unexpected(RowFault{{errc::telemetry_columns, field::telemetry, 0}});
  if (kind == Kind::second) {
    row_.cells = npu_lines_.cells();
    row_.has_line_end = true;
    read = read_row();
  }
  if (read) {
    npu_half_.reset();
    summary_.use();
    return ok();
  }
  drop_npu_half();
  if (kind == Kind::first) {
    npu_half_ = SkippedRow{"", line(), std::string(table_.text())};
  } else if (kind == Kind::header || kind == Kind::process) {
    skip(kind == Kind::header ? SkipReason::header : SkipReason::unused);
  } else {
    return take_fault(std::move(read).error());
  }
  return ok();
}

Result<void> TableSource::take_line() {
  row_.host = parser_.layout().has_host_prefix || hosts_.empty() ? std::string_view{} : hosts_[0];
  if (parser_.layout().shape == TableLayout::Shape::npu_info) return take_npu_line();
  split_row();
  RowResult read = read_row();
  return read ? ok() : take_fault(std::move(read).error());
}

Result<void> TableSource::finish() {
  constexpr std::size_t names_shown = 8;
  drop_npu_half();
  if (first_fault_ && (malformed_rows_ > sample_rows_ || sample_rows_ == 0)) {
    error_detail_ = fmt::format("{}; {} of {} lines cannot be read", first_fault_->detail,
                                summary_.rows_skipped(SkipReason::damaged), summary_.rows_read);
    return std::unexpected(first_fault_->error);
  }
  std::vector<std::string> unused = parser_.unused_columns();
  if (unused.size() > names_shown) {
    unused.resize(names_shown);
    unused.emplace_back("…");
  }
  const std::string names = fmt::to_string(fmt::join(unused, ", "));
  if (!parser_.has(power) && summary_.rows_read > header_row_) {
    error_detail_ = names.empty() ? "no series has power" : "no power in " + names;
    return fail(errc::telemetry_series);
  }
  if (!unused.empty())
    summary_.add_note({"unused_columns", recording_phrase::unused_columns.format_all(names)});
  if (!parser_.rounds().has_used_interval() || has_stated_interval_) return ok();
  if (interval_note_) summary_.add_note(*interval_note_);
  notes_.assumed_seconds = !interval_note_;
  return ok();
}

Result<std::optional<Sample>> TableSource::next() {
  while (samples_returned_ >= samples_.size()) {
    DAYMARK_TRY(const bool more, read_line());
    if (!more) {
      DAYMARK_CHECK(finish());
      return std::nullopt;
    }
    DAYMARK_CHECK(take_line());
  }
  return samples_[samples_returned_++];
}

}  // namespace

Outcome<std::unique_ptr<SampleSource>> open_table(std::istream& input,
                                                  const TelemetryOptions& options, bool is_live) {
  auto out = std::make_unique<TableSource>(input, options, is_live);
  DAYMARK_CHECK(out->find_header());
  return out;
}

}  // namespace daymark::usage::internal
