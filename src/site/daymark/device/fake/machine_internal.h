// The machine that the mocks of the vendors' libraries show. A text file describes it, and the
// mocks read that file again whenever it changes.
//
// Lines before the first `gpu` describe the whole machine:
//
//   driver 570.86.15
//   confidential on         or `developer`: confidential computing is on
//   protected-pcie on
//   library 24              the version that AMD's library reports (default 26)
//   lock FILE               every process holds a shared flock(2) on FILE from the start of the
//                           library's initialisation to its shutdown, so `flock -n FILE true`
//                           fails whenever a GPU reset would
//
// Each `gpu` line begins an accelerator. A value without a line is reported as not supported.
//
//   name NVIDIA H100 80GB HBM3
//   uuid, serial, part, pci
//   pci_id 10de:2330        the PCI vendor and device ID
//   vbios 96.00.74.00.1C
//   firmware GSP 570.86.15  and InfoROM, one line each
//   watts 412.5             power, from which the energy counter grows
//   joules 1000             a fixed value of the energy counter
//   busy 97                 utilisation in percent
//   tensor 40               tensor activity in percent
//   clock 1755              MHz; memory_clock likewise
//   celsius 61              memory_celsius likewise
//   memory 2048 81559       used and total MiB
//   memory_busy 30          percent; encoder and decoder likewise
//   pids 411 412            the processes that compute on it
//   link switch 00000000:05:00.0    or `gpu`; one line for each link
//   domain 8a6d5f0e… 3      the cluster and clique of an NVLink domain; hives and super pods have
//                           only the first
//   place 1820325190001 3 2 1 4     chassis, slot, tray, host and module
//   mig on
//   report FILE             a recorded attestation report in hexadecimal, returned for any nonce
//   chain FILE              its certificate chain
//   maker FILE NAME         in confidential mode, signs the nonce as the device NAME (default: the
//                           UUID) of a simulated manufacturer (simulated_maker.h)
//   replay FILE 3           watts, busy, tensor and clock come from chip 3 of a recording
//
// fake_amdsmi.cc and fake_dcmi.cc describe the lines for partitions, dies and device files.
//
// Faults apply to every call for their accelerator, or only to the calls that read the named lines.
// Before the first `gpu`, they apply to `init` and `shutdown` of the library.
//
//   fails 15                calls return this error code
//   fails 999 watts clock
//   denied                  calls return the vendor's permission error
//   delay 300 busy          calls take this many milliseconds
//   hangs watts             calls block until the file no longer says so
//   crashes init            the process ends with SIGSEGV
#pragma once

#include <chrono>
#include <cstdio>
#include <deque>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <sys/stat.h>

#include "daymark/base/time.h"
#include "daymark/device/driver.h"

namespace daymark::fake {

/// The error codes of a vendor's library.
struct Codes {
  int invalid;  ///< an argument is invalid
  int unsupported;
  int too_small;  ///< the caller's buffer is too small
  int lost;       ///< the accelerator is gone
  int denied = invalid;
  /// Returned outside of start() and stop(). With 0, the library works without initialisation.
  int uninitialised = 0;
};

/// What the description injects into one call.
struct Fault {
  std::optional<int> code;
  std::chrono::milliseconds delay{0};
  bool denied = false;
  bool hangs = false;
  bool crashes = false;
};

/// One accelerator of the file.
class Chip {
 public:
  void forget() {
    lines_.clear();
    faults_.clear();
  }

  void add(const std::string& key, const std::string& value);

  [[nodiscard]] std::vector<std::string> all(const std::string& key) const;

  /// The faults that apply to a call that reads `key`.
  [[nodiscard]] Fault fault(const std::string& key) const;

  /// Its last line, or the recording's value now.
  [[nodiscard]] std::optional<std::string> line(const std::string& key);

  /// Of the energy counter.
  [[nodiscard]] std::optional<double> joules();

 private:
  struct FaultLine {
    std::string kind;
    int number = 0;
    std::vector<std::string> keys;  ///< empty for all calls
  };

  [[nodiscard]] std::optional<double> recorded(const std::string& key);

  std::map<std::string, std::vector<std::string>> lines_;
  std::vector<FaultLine> faults_;
  std::string recording_;  ///< the line by which `replay_` was opened
  std::unique_ptr<device::Driver> replay_;
  SystemClock clock_;
  double joules_ = 0;
  TickMillis counted_ = clock_.tick();
};

/// Which accelerator a handle refers to after the description has changed.
enum class Handles { by_position, by_uuid };

/// Thread-safe, as the vendors' libraries are. A call that is delayed or hangs holds no lock.
class Machine {
 public:
  /// The file is named by the environment's `variable`; without it, `otherwise` are its lines.
  Machine(const char* variable, const Codes& codes, std::string otherwise,
          Handles handles = Handles::by_position)
      : variable_(variable), codes_(codes), otherwise_(std::move(otherwise)), handles_(handles) {}

  /// Initialises the library and returns its code. Successful calls are counted, and the library
  /// stays initialised until stop() was called as often or the library is unloaded.
  int start();

  int stop();

  [[nodiscard]] std::size_t chips();

  /// The handle of an accelerator, which stays valid; none beyond the last.
  [[nodiscard]] void* chip(std::size_t index);

  /// A line of the whole machine; empty where there is none.
  [[nodiscard]] std::string line(const std::string& key);

  /// A line of an accelerator without its faults, for values that a library keeps in memory.
  [[nodiscard]] std::optional<std::string> peek(void* handle, const std::string& key);

  /// Applies the faults for `key`, and then returns `use(chip)` unless they give an error code.
  /// `use` runs under the machine's lock and must not call the machine.
  template <class Use>
  int with_chip(void* handle, const std::string& key, Use use) {
    const FileState file = file_state();
    std::unique_lock lock(mutex_);
    if (users_ == 0 && codes_.uninitialised != 0) return codes_.uninitialised;
    const int code = inject(lock, file, handle, key);
    return code != 0 ? code : use(*static_cast<Chip*>(handle));
  }

  /// As with_chip, but returns `use(chip, line)`, or "not supported" if the chip lacks the line.
  template <class Use>
  int with(void* handle, const std::string& key, Use use) {
    return with_chip(handle, key, [&](Chip& chip) {
      const auto found = chip.line(key);
      return found ? use(chip, *found) : codes_.unsupported;
    });
  }

  /// Copies the line with its zero.
  int text(void* handle, const std::string& key, char* out, std::size_t size);

  /// Writes the line's number, `worth` of the caller's units each.
  template <class Number>
  int number(void* handle, const std::string& key, double worth, Number* out) {
    return with(handle, key, [&](Chip&, const std::string& line) {
      *out = static_cast<Number>(std::stod(line) * worth);
      return 0;
    });
  }

  /// Writes the energy counter, `worth` of the caller's units a joule.
  template <class Number>
  int energy(void* handle, double worth, Number* out) {
    return with(handle, "watts", [&](Chip& chip, const std::string&) {
      *out = static_cast<Number>(chip.joules().value_or(0) * worth);
      return 0;
    });
  }

  /// Writes the bytes in use and in all.
  int memory(void* handle, std::uint64_t& used, std::uint64_t& all);

  [[nodiscard]] const Codes& codes() const { return codes_; }

 private:
  using Lines = std::vector<std::pair<std::string, std::string>>;

  struct FileState {
    std::string_view name;  ///< empty if the variable names no file
    bool is_missing = false;
    struct stat status{};
  };

  /// Needs no lock, so calls for different GPUs do not wait for each other's system calls.
  [[nodiscard]] FileState file_state() const;
  /// Returns 0 only if `handle` is valid. Releases `lock` while it waits.
  [[nodiscard]] int inject(std::unique_lock<std::mutex>& lock, FileState file, void* handle,
                           const std::string& key);
  [[nodiscard]] Chip* find(const FileState& file, void* handle);
  [[nodiscard]] bool refresh(const FileState& file);
  [[nodiscard]] bool read(std::istream& input);
  void add_chip(const Lines& lines);

  const char* variable_;
  Codes codes_;
  std::string otherwise_;
  Handles handles_;
  std::mutex mutex_;
  Chip whole_;
  /// Every accelerator so far, with its UUID if handles follow that. Handles point into it.
  std::deque<std::pair<std::string, Chip>> known_;
  std::vector<Chip*> present_;
  std::string file_;     ///< from which they were read; empty for `otherwise`
  struct stat as_of_{};  ///< of the file, when it was read
  bool is_read_ = false;
  unsigned users_ = 0;  ///< calls of start() that stop() has not matched yet
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> lock_file_{nullptr, std::fclose};
};

/// Copies `text` with its zero. False where it doesn't fit.
[[nodiscard]] bool copy_text(std::string_view text, char* out, std::size_t size);

/// The numbers of a line.
[[nodiscard]] std::vector<unsigned> numbers_in(const std::string& line);

/// "00000000:3B:00.0"; zeros where it is none.
struct PciPlace {
  unsigned domain = 0;
  unsigned bus = 0;
  unsigned device = 0;
  unsigned function = 0;
};

[[nodiscard]] PciPlace pci_place(std::string line);

struct PciId {
  unsigned vendor = 0;
  unsigned device = 0;
};

/// Parses "10de:2330". Returns zeros for anything else.
[[nodiscard]] PciId pci_id(std::string line);

}  // namespace daymark::fake
