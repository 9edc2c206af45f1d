#include "daymark/gate/permits/permit_log.h"

#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/error_table.h"
#include "daymark/base/json.h"
#include "daymark/base/time.h"

namespace daymark::permits {

namespace {

struct EventWords {
  std::string_view name;
  std::string_view words;  ///< The text that follows the job's name.
};

constexpr std::array<EventWords, 14> events{{
    {"open", "the gate is open: it only observes"},
    {"closed", "the gate is closed: only jobs with a permit can open a GPU"},
    {"permitted", "is permitted"},
    {"refused", "was refused a permit"},
    {"ended", "no longer has a permit"},
    {"asked", "was asked to save its work"},
    {"frozen", "is frozen until it has a permit"},
    {"thawed", "was resumed"},
    {"killed", "was terminated"},
    {"gone", "has exited"},
    {"attempt", ""},
    {"trouble", ""},
    {"opened", ""},
    {"admin", ""},
}};

const EventWords& words_for(PermitEvent event) {
  return events.at(static_cast<std::size_t>(event));
}

}  // namespace

std::string_view name_of(PermitEvent event) {
  return words_for(event).name;
}

std::string to_json_line(const PermitLogEntry& note, UnixMillis time) {
  nlohmann::ordered_json out{{"time", to_rfc3339(time)}, {"event", name_of(note.event)}};
  if (!note.job.empty()) out["job"] = note.job;
  if (!note.chips.empty()) out["chips"] = note.chips;
  if (note.life.value != 0) out["life_s"] = static_cast<double>(note.life.value) / 1000;
  if (note.event == PermitEvent::asked) out["processes"] = note.processes;
  if (note.reason != Errc{}) out["reason"] = entry_of(note.reason).name;
  if (!note.detail.empty()) out["detail"] = note.detail;
  if (!note.cgroup.empty()) out["cgroup"] = note.cgroup;
  if (!note.program.empty()) out["program"] = note.program;
  if (!note.pod.empty()) out["pod"] = note.pod;
  return print_json(out) + "\n";
}

std::string to_words(const PermitLogEntry& note) {
  std::string out = note.job;
  const std::string_view words = words_for(note.event).words;
  out.append(out.empty() || words.empty() ? "" : " ").append(words);
  if (!note.chips.empty()) out += fmt::format(" on {}", fmt::join(note.chips, ", "));
  if (note.life.value != 0) out += fmt::format(" for {}", daymark::to_words(note.life));
  if (note.event == PermitEvent::asked) out += fmt::format(" (processes: {})", note.processes);
  if (!note.detail.empty()) out.append(out.empty() ? "" : ": ").append(note.detail);
  if (note.reason != Errc{}) {
    const bool is_finding = note.event == PermitEvent::permitted;
    out.append(is_finding ? ", but its next licence would refuse it: " : ": ")
        .append(sentence(note.reason));
  }
  return out;
}

}  // namespace daymark::permits
