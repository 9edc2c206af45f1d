#include <algorithm>
#include <charconv>
#include <cmath>

#include "daymark/base/text.h"
#include "daymark/usage/telemetry/telemetry_times_internal.h"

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

}  // namespace daymark::usage::internal
