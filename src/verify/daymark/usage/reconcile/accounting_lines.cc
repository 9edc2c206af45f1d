#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <optional>
#include <ranges>
#include <set>
#include <string_view>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/input/cell_number.h"
#include "daymark/base/input/cell_words.h"
#include "daymark/base/text.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/reconcile/accounting_lines_internal.h"
#include "daymark/usage/reconcile/accounting_phrases_internal.h"

namespace daymark::usage::internal {
namespace {

struct SlurmId {
  std::string_view job;   ///< "7", "6_1", "6_[2-9%2]" or "12+0".
  std::string_view step;  ///< "batch" or "0". It is empty for a job.
};

struct TrackedResources {
  std::optional<double> gpus;  ///< GPUs, NPUs, DCUs and MLUs.
  std::optional<double> nodes;
};

/// Returns nothing for text that is not a number, or for a number that no job can reach.
std::optional<double> slurm_number(std::string_view text) {
  constexpr double possible = 1e15;
  double out = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  const bool is_number = error == std::errc{} && end == text.data() + text.size();
  return is_number && out >= 0 && out <= possible ? std::optional(out) : std::nullopt;
}

/// Consumes the text up to and including `mark`, and returns it without the mark.
std::string_view take_until_mark(char mark, std::string_view& rest) {
  const std::size_t end = std::min(rest.find(mark), rest.size());
  const std::string_view out = rest.substr(0, end);
  rest.remove_prefix(std::min(end + 1, rest.size()));
  return out;
}

/// Slurm abbreviates multiples of 1024, as in "gres/gpu=2K".
std::optional<double> tres_count(std::string_view text) {
  if (!text.ends_with('K')) return slurm_number(text);
  return slurm_number(text.substr(0, text.size() - 1)).transform([](double n) { return n * 1024; });
}

/// True if the list ends with sacct's truncation mark, or before the value of its last resource.
bool is_cut_tres(std::string_view text) {
  if (text.empty()) return false;
  if (text.ends_with('+') || text.ends_with('=')) return true;
  // Other text without '=' is a placeholder such as "N/A".
  const bool is_list = text.contains('=') || text.starts_with("gres") ||
                       std::string_view("billing").starts_with(text);
  return is_list && !text.substr(text.rfind(',') + 1).contains('=');
}

constexpr std::array<std::string_view, 4> accelerator_tres{"gpu", "npu", "dcu", "mlu"};

struct AcceleratorCounts {
  std::optional<double> untyped;
  std::optional<double> typed;
};

/// Returns nothing for other text, including a number that a spreadsheet rounded ("1.2E+07").
std::optional<SlurmId> parse_slurm_id(std::string_view text) {
  if (text.empty() || text.front() < '0' || text.front() > '9') return std::nullopt;
  const std::string_view job = take_until_mark('.', text);
  const std::size_t tasks = job.find("_[");
  if (job.substr(0, tasks).find_first_not_of("0123456789_+") != std::string_view::npos ||
      job.ends_with('+')) {
    return std::nullopt;
  }
  const bool is_numbered = text.find_first_not_of("0123456789+") == std::string_view::npos;
  const bool is_named = text.find_first_of("0123456789. ") == std::string_view::npos;
  return is_numbered || is_named ? std::optional(SlurmId{job, text}) : std::nullopt;
}

/// Parses "cpu=8,gres/gpu:h100=2,gres/gpu=2,node=1". The counts by type are used only if the count
/// without a type is missing. Returns nothing if the text is truncated or a count is invalid.
std::optional<TrackedResources> parse_tres(std::string_view text) {
  if (is_cut_tres(text)) return std::nullopt;
  constexpr std::string_view generic = "gres/";
  TrackedResources out;
  std::array<AcceleratorCounts, accelerator_tres.size()> counts{};
  while (!text.empty()) {
    std::string_view value = trim(take_until_mark(',', text));
    std::string_view name = take_until_mark('=', value);
    if (name == "node") out.nodes = tres_count(value);
    if (!starts_with_ignore_case(name, generic)) continue;
    name.remove_prefix(generic.size());
    const auto* const kind =
        std::ranges::find(accelerator_tres, ascii_lower(take_until_mark(':', name)));
    if (kind == accelerator_tres.end()) continue;
    const std::optional<double> number = tres_count(value);
    if (!number) return std::nullopt;
    AcceleratorCounts& count = counts.at(static_cast<std::size_t>(kind - accelerator_tres.begin()));
    if (name.empty()) {
      count.untyped = number;
    } else {
      count.typed = count.typed.value_or(0) + *number;
    }
  }
  for (const AcceleratorCounts& count : counts) {
    const std::optional<double> number = count.untyped ? count.untyped : count.typed;
    if (number) out.gpus = out.gpus.value_or(0) + *number;
  }
  return out;
}

/// Parses "1-02:03:04", "02:03:04" or "03:04.250" as seconds. A spreadsheet may have saved a
/// duration of less than a day as a time of day, such as "12:03:04 AM".
std::optional<double> parse_elapsed(std::string_view text) {
  constexpr double seconds_a_day = 86'400;
  const bool is_afternoon = text.ends_with(" PM");
  const bool is_time_of_day = is_afternoon || text.ends_with(" AM");
  if (is_time_of_day) {
    text.remove_suffix(3);
    if (std::ranges::count(text, ':') != 2 || text.contains('-')) return std::nullopt;
  }
  // A spreadsheet may save a duration as a fraction of a day, which is not a number of seconds.
  if (!text.contains(':') && text.contains('.')) return std::nullopt;
  if (text.ends_with(':') || std::ranges::count(text, ':') > 2) return std::nullopt;
  const std::optional<double> days =
      text.contains('-') ? slurm_number(take_until_mark('-', text)) : 0.0;
  if (!days) return std::nullopt;
  double out = 0;
  while (!text.empty()) {
    const std::optional<double> part = slurm_number(take_until_mark(':', text));
    if (!part) return std::nullopt;
    out = out * 60 + *part;
  }
  constexpr double half_day = seconds_a_day / 2;
  if (is_time_of_day) return std::fmod(out, half_day) + (is_afternoon ? half_day : 0);
  return out + *days * seconds_a_day;
}

struct SacctColumnName {
  std::string_view name;     ///< In lower case.
  std::string_view meaning;  ///< For InputSummary.
};

constexpr std::array<SacctColumnName, static_cast<std::size_t>(AccountingColumn::count)>
    sacct_columns{{{"jobidraw", "job"},
                   {"jobid", "job"},
                   {"user", "user"},
                   {"account", "account"},
                   {"partition", "partition"},
                   {"state", "state"},
                   {"alloctres", "resources"},
                   {"reqtres", "resources"},
                   {"elapsedraw", "duration"},
                   {"elapsed", "duration"},
                   {"consumedenergyraw", "energy"},
                   {"consumedenergy", "energy"},
                   {"nnodes", "node count"},
                   {"nodelist", "host"},
                   {"start", "start"},
                   {"submit", "submit"}}};

/// Turns "Job ID Raw" into "jobidraw". Spaces outside ASCII are removed too.
std::string plain_sacct_name(std::string_view column) {
  std::string out = ascii_lower(column);
  std::erase_if(out, [](char c) { return c < 'a' || c > 'z'; });
  return out;
}

bool is_sacct_error(std::string_view line) {
  return line.starts_with("sacct:") || line.contains("error:");
}

/// sacct prints "None assigned" for a job that never started.
bool lists_no_node(std::string_view text) {
  return text.empty() || equals_ignore_case(text, "None assigned") || text == "(null)";
}

/// A truncated list ends with '+'. It must not pass for the name of another node.
bool has_only_host_characters(std::string_view list) {
  return std::ranges::all_of(list, [](char c) {
    const char lower = ascii_lower(c);
    return (lower >= 'a' && lower <= 'z') || (c >= '0' && c <= '9') ||
           std::string_view("-_.,[]").contains(c);
  });
}

}  // namespace

bool AccountingLines::take_header() {
  // A command line lists the same names, separated by commas.
  if (rows_.text().contains("sacct ")) return false;
  const std::vector<std::string_view>& cells = rows_.cells();
  Places found{};
  for (std::size_t i = 0; i < cells.size(); ++i) {
    const auto* const column =
        std::ranges::find(sacct_columns, plain_sacct_name(cells[i]), &SacctColumnName::name);
    if (column == sacct_columns.end()) continue;
    auto& known = found.at(static_cast<std::size_t>(column - sacct_columns.begin()));
    if (!known) known = i;
  }
  auto& id = found[static_cast<std::size_t>(AccountingColumn::id)];
  if (found[static_cast<std::size_t>(AccountingColumn::raw_id)]) {
    id.reset();
  } else if (!id) {
    return false;
  }
  if (found[static_cast<std::size_t>(AccountingColumn::joules)]) {
    found[static_cast<std::size_t>(AccountingColumn::rounded_joules)].reset();
  }
  places_ = found;
  width_ = cells.size();
  ++section_;
  for (std::size_t i = 0; i < found.size(); ++i) {
    if (const auto at = found.at(i)) summary_.add_column(sacct_columns.at(i).meaning, cells[*at]);
  }
  rows_.skip(SkipReason::header);
  return true;
}

Outcome<void> AccountingLines::find_header() {
  while (summary_.rows_read < ComparedRows::title_rows_max) {
    const Outcome<bool> more = rows_.next();
    if (!more && more.error().error.code != errc::csv_malformed) {
      return std::unexpected(more.error());
    }
    if (!more || !*more) break;
    if (take_header()) return {};
    // Sorting a file moves jobs above the header.
    const bool may_be_job =
        rows_.text().contains("gres/") ||
        (rows_.separator() == '|' && std::ranges::any_of(rows_.cells(), [](std::string_view cell) {
           return parse_slurm_id(cell).has_value();
         }));
    const bool is_lost = !rows_.is_decoration() && (may_be_job || is_sacct_error(rows_.text()));
    rows_.skip(is_lost ? SkipReason::damaged : SkipReason::title);
    rows_.forget_separator();
  }
  return rows_.failure(errc::accounting_header);
}

/// Skips a line that has no valid job ID or the wrong number of cells. It counts as damaged unless
/// it certainly held no job.
void AccountingLines::skip_other_line() {
  if (take_header()) return;
  const std::string_view text = rows_.text();
  const bool has_resources = text.contains("gres/") || text.contains("cpu=");
  if (rows_.is_decoration() && !has_resources) return rows_.skip(SkipReason::title);
  if (rows_.is_total() && !has_resources) return rows_.skip(SkipReason::total);
  const std::string_view first = rows_.cells().front();
  const bool is_alone =
      std::ranges::count(rows_.cells(), std::string_view()) + 1 == std::ssize(rows_.cells());
  const bool starts_with_word = !first.empty() && (first.front() < '0' || first.front() > '9');
  // A truncated job starts with its first cell: an ID, or else a single word.
  const bool is_prose = starts_with_word && (place(id_column()) == 0 || first.contains(' '));
  if (is_alone && is_prose && !has_resources && !is_sacct_error(text)) {
    return rows_.skip(SkipReason::remark);
  }
  remember_damaged_job();
  rows_.skip_damaged(errc::csv_malformed, "");
}

/// A separator in a name moves the later cells, so the ID is looked for from both ends of the line.
void AccountingLines::remember_damaged_job() {
  const std::vector<std::string_view>& cells = rows_.cells();
  const std::size_t at = place(id_column()).value_or(0);
  for (const std::size_t i : {at, at + std::max(cells.size(), width_) - width_}) {
    const std::optional<SlurmId> id = i < cells.size() ? parse_slurm_id(cells[i]) : std::nullopt;
    if (!id) continue;
    if (id->step.empty()) damaged_jobs_.emplace(id->job);
    return;
  }
}

void AccountingLines::skip_damaged_job() {
  remember_damaged_job();
  rows_.skip(SkipReason::damaged);
}

bool AccountingLines::may_have_lost(std::string_view node, const AccountingLine& line) const {
  if (rows_.has_line_end() || place(AccountingColumn::node_list) != width_ - 1) return false;
  const std::string_view list = cell(AccountingColumn::node_list);
  if (starts_with_ignore_case(node, list.substr(list.rfind(',') + 1))) return true;
  const std::optional<TrackedResources> resources = parse_tres(cell(AccountingColumn::allocated));
  const double nodes = std::max(line.nodes, resources ? resources->nodes.value_or(0) : 0);
  return line.hosts && static_cast<double>(line.hosts->size()) < nodes;
}

/// Slurm sorts the resources by name, so a complete list ends with "node=". Old versions print the
/// GPUs after it, and start with "cpu=" instead of "billing=", as the steps of all versions do.
bool AccountingLines::may_have_lost_gpus(AccountingColumn column,
                                         const AccountingLine& line) const {
  if (rows_.has_line_end() || place(column) != width_ - 1 || rows_.text().ends_with('"'))
    return false;
  const std::string_view list = cell(column);
  if (list.empty()) return line.seconds != 0;
  const bool is_sorted = line.gpus || list.starts_with("billing=") || !line.step.empty();
  return !is_sorted || !list.substr(list.rfind(',') + 1).starts_with("node=");
}

/// Editors also remove the last line feed, so its absence does not prove damage.
void AccountingLines::note_unterminated_value() {
  using enum AccountingColumn;
  constexpr std::array figures{elapsed_seconds, AccountingColumn::elapsed, joules, rounded_joules};
  const auto is_last = [this](AccountingColumn column) { return place(column) == width_ - 1; };
  if (rows_.has_line_end() || std::ranges::none_of(figures, is_last)) return;
  summary_.add_note({"no_line_end", accounting_phrase::no_line_end.format_all()});
}

Outcome<std::optional<AccountingLine>> AccountingLines::next() {
  if (section_ == 0) DAYMARK_CHECK(find_header());
  while (true) {
    DAYMARK_TRY(const bool more, rows_.next());
    if (!more) return std::nullopt;
    if (rows_.separator() == ' ' && rows_.cells().front().starts_with("---")) {
      return rows_.failure(errc::accounting_plain);
    }
    const auto line = rows_.cells().size() == width_ ? parse_line() : std::unexpected(id_column());
    if (line) {
      note_unterminated_value();
      return *line;
    }
    if (line.error() == id_column()) {
      skip_other_line();
    } else {
      const std::string_view name = sacct_columns.at(static_cast<std::size_t>(line.error())).name;
      remember_damaged_job();
      rows_.skip_damaged(errc::number_malformed,
                         fmt::format(", column {}: \"{}\"{}", name, cell(line.error()),
                                     name.ends_with("tres") ? ", which may be cut off" : ""));
    }
  }
}

std::string_view AccountingLines::cell(AccountingColumn column) const {
  const std::optional<std::size_t>& at = place(column);
  return at ? rows_.cells()[*at] : std::string_view();
}

std::expected<std::optional<double>, AccountingColumn> AccountingLines::figure(
    AccountingColumn column) const {
  const std::string_view text = cell(column);
  if (is_missing_value(text)) return std::nullopt;
  // Slurm writes plain digits, so 93.784 and 93,784 come from a spreadsheet and are ambiguous.
  const std::size_t mark = text.find_first_of(".,");
  const bool is_ambiguous = mark != std::string_view::npos && mark + 4 == text.size();
  const std::optional<std::uint64_t> out = read_whole_number(text);
  if (!out || (is_ambiguous && *out > 0)) return std::unexpected(column);
  return static_cast<double>(*out);
}

std::expected<std::optional<double>, AccountingColumn> AccountingLines::elapsed() const {
  constexpr double possible = 1e15;
  const auto raw = figure(AccountingColumn::elapsed_seconds);
  if (raw && *raw > possible) return std::unexpected(AccountingColumn::elapsed_seconds);
  if (!raw || *raw) return raw;
  const std::string_view text = cell(AccountingColumn::elapsed);
  if (is_missing_value(text)) return std::nullopt;
  const std::optional<double> out = parse_elapsed(text);
  if (!out) return std::unexpected(AccountingColumn::elapsed);
  return out;
}

/// ConsumedEnergy abbreviates powers of 1000, as in "2.40M".
std::expected<std::optional<double>, AccountingColumn> AccountingLines::consumed_energy() const {
  std::string_view text = cell(AccountingColumn::rounded_joules);
  if (text.empty()) return figure(AccountingColumn::joules);
  const std::size_t suffix = std::string_view("KMGTP").find(text.back());
  double unit = 1;
  if (suffix != std::string_view::npos) {
    unit = std::pow(1000, static_cast<double>(suffix + 1));
    text.remove_suffix(1);
  }
  const CellValue read = NumberParser(rows_.separator()).measure(text, {Dimension::energy, unit});
  if (read.kind == CellKind::wrong) return std::unexpected(AccountingColumn::rounded_joules);
  return read.kind == CellKind::value ? std::optional(read.value) : std::nullopt;
}

std::expected<AccountingLine, AccountingColumn> AccountingLines::parse_line() const {
  using enum AccountingColumn;
  const std::optional<SlurmId> slurm_id = parse_slurm_id(cell(id_column()));
  if (!slurm_id) return std::unexpected(id_column());
  const AccountingColumn tres_column = cell(allocated).empty() ? requested : allocated;
  const std::optional<TrackedResources> resources = parse_tres(cell(tres_column));
  if (!resources) return std::unexpected(tres_column);
  const auto seconds = this->elapsed();
  if (!seconds) return std::unexpected(seconds.error());
  const auto energy = consumed_energy();
  if (!energy) return std::unexpected(energy.error());
  AccountingLine out{slurm_id->job, slurm_id->step, resources->gpus, *seconds, {}, 1, {}};
  for (const AccountingColumn column : {allocated, tres_column})
    if (may_have_lost_gpus(column, out)) return std::unexpected(column);
  // Slurm writes 0, or a little less than 2^64, if it has no energy meter.
  constexpr double possible_joules = 1e15;
  if (*energy > 0 && *energy <= possible_joules) out.joules = *energy;
  std::optional<double> listed = resources->nodes;
  if (const std::string_view list = cell(node_list); !lists_no_node(list)) {
    out.hosts = HostList::parse(list);
    if (!out.hosts || !has_only_host_characters(list)) return std::unexpected(node_list);
    listed = static_cast<double>(out.hosts->size());
  }
  const auto stated = figure(nodes);
  if (!stated && !listed) return std::unexpected(nodes);
  out.nodes = std::max(1.0, stated.value_or(std::nullopt).value_or(listed.value_or(1)));
  return out;
}

namespace {

std::string short_host_name(std::string_view name) {
  return ascii_lower(name.substr(0, name.find('.')));
}

}  // namespace

SelectedNodes::SelectedNodes(std::vector<std::string> names) : names_(std::move(names)) {
  std::ranges::sort(names_);
  names_.erase(std::ranges::unique(names_).begin(), names_.end());
  for (std::size_t i = 0; i < names_.size(); ++i)
    by_short_name_.emplace(short_host_name(names_[i]), i);
}

std::vector<std::string_view> SelectedNodes::find_in(const HostList& hosts) const {
  std::vector<std::string_view> out;
  if (names_.size() <= hosts.size()) {
    out.assign(names_.begin(), names_.end());
  } else {
    std::set<std::size_t> candidates;
    for (const std::string& host : hosts.names()) {
      const auto [first, last] = by_short_name_.equal_range(short_host_name(host));
      const auto positions = std::views::values(std::ranges::subrange(first, last));
      candidates.insert(positions.begin(), positions.end());
    }
    for (const std::size_t i : candidates)
      out.emplace_back(names_[i]);
  }
  std::erase_if(out, [&](std::string_view name) { return !hosts.contains(name); });
  return out;
}

}  // namespace daymark::usage::internal
