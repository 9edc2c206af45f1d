// Reads a recording to its end and adds up each GPU, for the tests of TelemetryReader.
#pragma once

#include <algorithm>
#include <map>
#include <sstream>
#include <string>

#include <fmt/format.h>

#include "daymark/usage/telemetry/telemetry.h"

namespace daymark::usage {

struct ReadRecording {
  /// Such as "GPU 0: 4 s 1200 J; GPU 1: 4 s 800 J", in the order of the GPUs' numbers.
  std::string totals;
  std::map<unsigned, std::vector<Sample>> samples;
  InputSummary summary;
  TelemetryNotes notes;
  Errc code{};
  std::string detail;

  [[nodiscard]] bool has_note(std::string_view name) const {
    return std::ranges::count(summary.notes, name, &InputNote::name) == 1;
  }

  [[nodiscard]] std::uint64_t damaged() const { return summary.rows_skipped(SkipReason::damaged); }
};

inline std::string total_of_samples(const std::vector<Sample>& samples) {
  double joules = 0;
  for (std::size_t i = 1; i < samples.size(); ++i) {
    const auto millis = static_cast<double>((samples[i].at - samples[i - 1].at).value);
    if (millis < 0) return "out of order";
    joules += (samples[i].watts.value_or(0) + samples[i - 1].watts.value_or(0)) * millis / 2000;
  }
  const auto span = static_cast<double>((samples.back().at - samples.front().at).value);
  return fmt::format("{} s {:.0f} J", span / 1000, joules);
}

inline ReadRecording read_recording(const std::string& text, const TelemetryOptions& options = {}) {
  std::istringstream input(text);
  ReadRecording out;
  auto reader = TelemetryReader::open(input, options);
  if (!reader) {
    out.code = reader.error().error.code;
    out.detail = reader.error().detail;
    out.totals = "refused: " + out.detail;
    return out;
  }
  while (const std::optional<Sample> sample = reader->next().value())
    out.samples[sample->gpu].push_back(*sample);
  for (const auto& [gpu, samples] : out.samples) {
    out.totals += fmt::format("{}{}: {}", out.totals.empty() ? "" : "; ", reader->name(gpu),
                              total_of_samples(samples));
  }
  out.summary = reader->summary();
  out.notes = reader->notes();
  if (out.summary.rows_used + out.summary.rows_skipped() != out.summary.rows_read)
    out.totals = "a row is not accounted for";
  return out;
}

/// `header`, and then `round` `count` times. In `round`, {0} is the number of the round.
inline std::string in_rounds(const std::string& header, const std::string& round, int count = 5) {
  std::string out = header;
  for (int i = 0; i < count; ++i)
    out += fmt::format(fmt::runtime(round), i);
  return out;
}

}  // namespace daymark::usage
