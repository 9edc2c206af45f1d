#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include "daymark/base/text.h"
#include "daymark/usage/reconcile/accounting_cells_internal.h"

namespace daymark::usage::internal {

namespace {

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

}  // namespace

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

}  // namespace daymark::usage::internal
