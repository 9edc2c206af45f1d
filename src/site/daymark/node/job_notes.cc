#include "daymark/node/job_notes.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdlib>
#include <map>
#include <optional>
#include <sstream>

#include "daymark/base/file.h"

namespace daymark::node {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t note_max = 64UL << 10;
constexpr std::size_t notes_max = 1024;
constexpr unsigned gpu_max = 1023;

std::optional<unsigned> number_at(std::string_view& text) {
  unsigned out = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  if (error != std::errc{} || out > gpu_max) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  return out;
}

/// Parses "3" or "3-5". Returns false for anything else.
bool add_range(std::string_view text, std::vector<unsigned>& out) {
  const std::optional<unsigned> first = number_at(text);
  if (!first) return false;
  std::optional<unsigned> last = first;
  if (text.starts_with('-')) {
    text.remove_prefix(1);
    last = number_at(text);
  }
  if (!last || !text.empty()) return false;
  for (unsigned gpu = *first; gpu <= *last; ++gpu)
    out.push_back(gpu);
  return *first <= *last;
}

/// Adds the valid items of a list, and returns false if any item is malformed.
bool add_gpu_list(std::string_view text, std::vector<unsigned>& out) {
  bool is_valid = true;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(','), text.size());
    is_valid = add_range(text.substr(0, end), out) && is_valid;
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return is_valid;
}

std::optional<JobNote> read_note(const std::string& path) {
  const Outcome<std::string> text = read_text(path, note_max);
  if (!text) return std::nullopt;
  std::map<std::string, std::string> values;
  std::istringstream lines(*text);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t sign = line.find('=');
    if (sign != std::string::npos) values[line.substr(0, sign)] = line.substr(sign + 1);
  }
  if (values["SLURM_JOB_ID"].empty()) return std::nullopt;
  JobNote out;
  out.label.name = "slurm:" + values["SLURM_JOB_ID"];
  out.label.user = values["SLURM_JOB_USER"];
  out.label.account = values["SLURM_JOB_ACCOUNT"];
  out.label.partition = values["SLURM_JOB_PARTITION"];
  const std::string& gpus = values["SLURM_JOB_GPUS"];
  if (!add_gpu_list(gpus, out.gpus)) out.invalid_gpus = gpus;
  const std::string& chips = values["DAYMARK_CHIPS"];
  std::from_chars(chips.data(), chips.data() + chips.size(), out.chips);
  std::istringstream devices(values["DAYMARK_DEVICES"]);
  for (std::string device; std::getline(devices, device, ',');)
    if (!device.empty()) out.devices.push_back(device);
  out.has_cgroup_only_in_steps = values.contains("DAYMARK_PROLOG");
  out.label.from_first_step = values["DAYMARK_PROLOG"] == "step";
  out.sluid = values["SLURM_JOB_SLUID"];
  std::istringstream instances(values["DAYMARK_MIG"]);
  for (std::string instance; std::getline(instances, instance, ',');) {
    if (const std::size_t sign = instance.find('='); sign != std::string::npos)
      out.mig_instances.emplace_back(instance.substr(0, sign), instance.substr(sign + 1));
  }
  std::error_code removed;
  out.written = fs::last_write_time(path, removed);
  return out;
}

}  // namespace

std::string notes_directory() {
  const char* const chosen = std::getenv("DAYMARK_JOBS");  // NOLINT(concurrency-mt-unsafe)
  return chosen == nullptr || *chosen == '\0' ? default_notes_folder : chosen;
}

std::vector<unsigned> parse_gpu_list(std::string_view text) {
  std::vector<unsigned> out;
  add_gpu_list(text, out);
  return out;
}

void JobNotes::refresh() {
  std::error_code failed;
  const fs::file_time_type changed = fs::last_write_time(directory_, failed);
  if (failed) {
    notes_.clear();
    return;
  }
  // Two changes in quick succession can have the same timestamp, so a recent one isn't trusted.
  constexpr std::chrono::seconds settled{2};
  if (changed == changed_ && fs::file_time_type::clock::now() - changed > settled) return;
  changed_ = changed;
  notes_.clear();
  for (fs::directory_iterator at(directory_, failed), end; !failed && at != end;
       at.increment(failed)) {
    if (notes_.size() == notes_max) return;
    if (!at->path().filename().string().starts_with("slurm-")) continue;
    if (auto note = read_note(at->path())) notes_.push_back(*std::move(note));
  }
}

const JobNote* JobNotes::job_on(unsigned gpu) {
  refresh();
  const auto found = std::ranges::find_if(notes_, [gpu](const JobNote& note) {
    return std::ranges::find(note.gpus, gpu) != note.gpus.end();
  });
  return found == notes_.end() ? nullptr : &*found;
}

const JobNote* JobNotes::job_named(std::string_view name) {
  refresh();
  const auto found =
      std::ranges::find_if(notes_, [&](const JobNote& note) { return note.label.name == name; });
  return found == notes_.end() ? nullptr : &*found;
}

std::string JobNotes::numbered_name(const std::string& name) {
  if (!name.starts_with("slurm:s")) return name;
  const auto found = std::ranges::find_if(
      all(), [&](const JobNote& note) { return "slurm:" + note.sluid == name; });
  return found == notes_.end() ? name : found->label.name;
}

const std::vector<JobNote>& JobNotes::all() {
  refresh();
  return notes_;
}

}  // namespace daymark::node
