#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <sstream>
#include <thread>

#include <sys/file.h>
#include <sys/prctl.h>

#include "daymark/device/fake/machine_internal.h"
#include "daymark/device/sim.h"

namespace daymark::fake {

namespace {

constexpr std::array fault_lines{"fails", "denied", "delay", "hangs", "crashes"};
constexpr std::array machine_lines{"lock", "driver", "confidential", "protected-pcie", "library"};
constexpr std::array chip_lines{
    "name",        "uuid",           "serial",    "part",        "pci",
    "vbios",       "firmware",       "watts",     "joules",      "busy",
    "tensor",      "clock",          "celsius",   "memory",      "memory_clock",
    "encoder",     "memory_celsius", "pids",      "decoder",     "link",
    "memory_busy", "domain",         "place",     "mig",         "report",
    "chain",       "replay",         "pci_id",    "maker",       "card",
    "npu_name",    "vector_busy",    "npu_busy",  "device_file", "physical_id",
    "ak_key",      "ak_cert",        "quote",     "instance0",   "instance1",
    "instance2",   "instance3",      "instance4", "instance5",   "instance6"};

bool is_same_file(const struct stat& a, const struct stat& b) {
  // Two changes within a tick of the system have one time.
  return a.st_mtim.tv_sec == b.st_mtim.tv_sec && a.st_mtim.tv_nsec == b.st_mtim.tv_nsec &&
         a.st_size == b.st_size && a.st_ino == b.st_ino;
}

template <std::size_t Size>
bool has(const std::array<const char*, Size>& lines, const std::string& key) {
  return std::ranges::find(lines, key) != lines.end();
}

/// A line's first word, and the rest.
std::pair<std::string, std::string> split(const std::string& line) {
  const std::size_t begin = std::min(line.find_first_not_of(" \t"), line.size());
  const std::size_t space = std::min(line.find(' ', begin), line.size());
  return {line.substr(begin, space - begin), space < line.size() ? line.substr(space + 1) : ""};
}

/// Ends the process as a segmentation fault would, but without a core file or a sanitizer's report.
[[noreturn]] void crash() {
  prctl(PR_SET_DUMPABLE, 0);
  (void)std::signal(SIGSEGV, SIG_DFL);
  (void)std::raise(SIGSEGV);
  std::abort();
}

}  // namespace

void Chip::add(const std::string& key, const std::string& value) {
  if (!has(fault_lines, key)) {
    lines_[key].push_back(value);
    return;
  }
  FaultLine& added = faults_.emplace_back();
  added.kind = key;
  std::istringstream words(value);
  if (key == "fails" || key == "delay") words >> added.number;
  for (std::string word; words >> word;)
    added.keys.push_back(word);
}

std::vector<std::string> Chip::all(const std::string& key) const {
  const auto found = lines_.find(key);
  return found == lines_.end() ? std::vector<std::string>() : found->second;
}

Fault Chip::fault(const std::string& key) const {
  Fault out;
  for (const FaultLine& line : faults_) {
    if (!line.keys.empty() && std::ranges::find(line.keys, key) == line.keys.end()) continue;
    if (line.kind == "fails" && !out.code) out.code = line.number;
    if (line.kind == "delay") out.delay += std::chrono::milliseconds(line.number);
    out.denied = out.denied || line.kind == "denied";
    out.hangs = out.hangs || line.kind == "hangs";
    out.crashes = out.crashes || line.kind == "crashes";
  }
  return out;
}

std::optional<std::string> Chip::line(const std::string& key) {
  if (const auto value = recorded(key)) return std::to_string(*value);
  const auto found = lines_.find(key);
  return found == lines_.end() ? std::nullopt : std::optional(found->second.back());
}

std::optional<double> Chip::recorded(const std::string& key) {
  const auto asked = lines_.find("replay");
  if (asked == lines_.end()) return std::nullopt;
  const auto [file, number] = split(asked->second.back());
  if (std::exchange(recording_, asked->second.back()) != asked->second.back()) {
    auto opened = device::replay_sim_file(file, device::AtEnd::repeat, clock_);
    if (!opened) std::fprintf(stderr, "fake accelerator: %s is no recording\n", file.c_str());
    replay_ = opened ? *std::move(opened) : nullptr;
  }
  if (!replay_) return std::nullopt;
  const auto sample = replay_->sample(number.empty() ? 0 : numbers_in(number).front());
  if (!sample) return std::nullopt;
  const auto percent = [](std::optional<double> share) {
    return share ? std::optional(*share * 100) : std::nullopt;
  };
  if (key == "watts") return sample->watts;
  if (key == "busy") return percent(sample->busy);
  if (key == "tensor") return percent(sample->tensor_active);
  return key == "clock" ? sample->clock_mhz : std::nullopt;
}

std::optional<double> Chip::joules() {
  const auto fixed = lines_.find("joules");
  if (fixed != lines_.end()) return std::stod(fixed->second.back());
  const auto watts = line("watts");
  if (!watts) return std::nullopt;
  const TickMillis now = clock_.tick();
  const Millis since = now - std::exchange(counted_, now);
  joules_ += std::stod(*watts) * static_cast<double>(since.value) / 1000;
  return joules_;
}

int Machine::start() {
  std::unique_lock lock(mutex_);
  if (!refresh(file_state())) return codes_.invalid;
  if (const auto file = whole_.line("lock"); file && !lock_file_) {
    // NOLINTNEXTLINE(cppcoreguidelines-owning-memory): the smart pointer owns the file
    lock_file_.reset(std::fopen(file->c_str(), "a+e"));
    if (!lock_file_ || flock(fileno(lock_file_.get()), LOCK_SH) != 0) return codes_.invalid;
  }
  ++users_;
  const int code = inject(lock, file_state(), &whole_, "init");
  if (code != 0 && --users_ == 0) lock_file_.reset();
  return code;
}

int Machine::stop() {
  std::unique_lock lock(mutex_);
  (void)inject(lock, file_state(), &whole_, "shutdown");
  if (users_ == 0) return codes_.uninitialised;
  if (--users_ == 0) lock_file_.reset();
  return 0;
}

int Machine::inject(std::unique_lock<std::mutex>& lock, FileState file, void* handle,
                    const std::string& key) {
  constexpr std::chrono::milliseconds poll_interval(20);
  for (bool delayed = false;;) {
    const Chip* const chip = find(file, handle);
    if (chip == nullptr) return codes_.lost;
    const Fault fault = chip->fault(key);
    if (fault.crashes) crash();
    if (!fault.hangs && (fault.delay.count() == 0 || std::exchange(delayed, true)))
      return fault.denied ? codes_.denied : fault.code.value_or(0);
    lock.unlock();
    std::this_thread::sleep_for(fault.hangs ? poll_interval : fault.delay);
    file = file_state();
    lock.lock();
  }
}

std::size_t Machine::chips() {
  const std::lock_guard guard(mutex_);
  return refresh(file_state()) ? present_.size() : 0;
}

void* Machine::chip(std::size_t index) {
  const std::lock_guard guard(mutex_);
  return index < present_.size() ? present_[index] : nullptr;
}

std::string Machine::line(const std::string& key) {
  const std::lock_guard guard(mutex_);
  return refresh(file_state()) ? whole_.line(key).value_or("") : "";
}

std::optional<std::string> Machine::peek(void* handle, const std::string& key) {
  const std::lock_guard guard(mutex_);
  Chip* const chip = find(file_state(), handle);
  return chip == nullptr ? std::nullopt : chip->line(key);
}

int Machine::text(void* handle, const std::string& key, char* out, std::size_t size) {
  return with(handle, key, [&](Chip&, const std::string& line) {
    return copy_text(line, out, size) ? 0 : codes_.too_small;
  });
}

int Machine::memory(void* handle, std::uint64_t& used, std::uint64_t& all) {
  constexpr std::uint64_t mebibyte = 1U << 20U;
  return with(handle, "memory", [&](Chip&, const std::string& line) {
    const std::vector<unsigned> numbers = numbers_in(line);
    if (numbers.size() != 2 || numbers[0] > numbers[1]) return codes_.unsupported;
    used = numbers[0] * mebibyte;
    all = numbers[1] * mebibyte;
    return 0;
  });
}

/// An accelerator that the file no longer has is gone.
Chip* Machine::find(const FileState& file, void* handle) {
  if (!refresh(file)) return nullptr;
  if (handle == &whole_) return &whole_;
  const auto found = std::ranges::find(present_, handle);
  return found == present_.end() ? nullptr : *found;
}

Machine::FileState Machine::file_state() const {
  const char* const named = std::getenv(variable_);  // NOLINT(concurrency-mt-unsafe)
  FileState out;
  if (named == nullptr || *named == '\0') return out;
  out.name = named;
  out.is_missing = stat(named, &out.status) != 0;
  return out;
}

bool Machine::refresh(const FileState& file) {
  if (file.is_missing) return false;
  if (is_read_ && file_ == file.name && is_same_file(file.status, as_of_)) return true;
  file_ = file.name;
  as_of_ = file.status;
  std::istringstream lines(otherwise_);
  std::ifstream written(file_);
  return read(file_.empty() ? static_cast<std::istream&>(lines) : written);
}

bool Machine::read(std::istream& input) {
  is_read_ = false;
  present_.clear();
  whole_.forget();
  std::vector<Lines> chips;
  for (std::string line; std::getline(input, line);) {
    const auto [key, value] = split(line);
    if (key.empty() || key.front() == '#') continue;
    if (key == "gpu") {
      chips.emplace_back();
    } else if (chips.empty() && (has(fault_lines, key) || has(machine_lines, key))) {
      whole_.add(key, value);
    } else if (!chips.empty() && (has(fault_lines, key) || has(chip_lines, key))) {
      chips.back().emplace_back(key, value);
    } else {
      std::fprintf(stderr, "fake accelerators: no such line: %s\n", line.c_str());
      return false;
    }
  }
  for (const Lines& lines : chips)
    add_chip(lines);
  is_read_ = true;
  return true;
}

void Machine::add_chip(const Lines& lines) {
  std::string uuid;
  for (const auto& [key, value] : lines)
    if (key == "uuid" && handles_ == Handles::by_uuid) uuid = value;
  const auto found = std::ranges::find_if(known_, [&](const auto& one) {
    return one.first == uuid && std::ranges::find(present_, &one.second) == present_.end();
  });
  auto& [id, chip] = found == known_.end() ? known_.emplace_back() : *found;
  id = uuid;
  chip.forget();
  for (const auto& [key, value] : lines)
    chip.add(key, value);
  present_.push_back(&chip);
}

bool copy_text(std::string_view text, char* out, std::size_t size) {
  if (text.size() >= size) return false;
  std::memcpy(out, text.data(), text.size());
  out[text.size()] = '\0';
  return true;
}

std::vector<unsigned> numbers_in(const std::string& line) {
  std::vector<unsigned> out;
  std::istringstream words(line);
  for (unsigned number = 0; words >> number;)
    out.push_back(number);
  return out;
}

PciPlace pci_place(std::string line) {
  std::ranges::replace(line, ':', ' ');
  std::ranges::replace(line, '.', ' ');
  std::istringstream words(line);
  PciPlace out;
  words >> std::hex >> out.domain >> out.bus >> out.device >> out.function;
  return words ? out : PciPlace{};
}

PciId pci_id(std::string line) {
  std::ranges::replace(line, ':', ' ');
  std::istringstream words(line);
  PciId out;
  words >> std::hex >> out.vendor >> out.device;
  return words ? out : PciId{};
}

}  // namespace daymark::fake
