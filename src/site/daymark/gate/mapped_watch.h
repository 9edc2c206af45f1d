// Compares the code that a running job maps with the lists of approved programs.
//
// It checks files: the program, its libraries and anything loaded later. It misses code that is
// loaded and unloaded between two scans, and scripts that an interpreter reads. Code that a program
// generates in memory is reported but cannot be checked.
#pragma once

#include <atomic>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "daymark/base/units.h"
#include "daymark/gate/approved_code.h"
#include "daymark/gate/code_scanner.h"
#include "daymark/gate/job_watch.h"
#include "daymark/governor/client.h"

namespace daymark::gate {

struct MappedRules {
  bool refuses = false;            ///< Freezes the job. Otherwise unapproved code is only reported.
  std::vector<std::string> lists;  ///< Files with lists of approved programs.
  std::string cache;               ///< An optional digest cache file (code_digests.h).
  Millis every = seconds(1);       ///< Real time between checks.
};

/// Reports unapproved code. Each item is reported once.
struct CodeNote {
  SeenCode code;
  Errc reason{};  ///< errc::gate_code_unlisted, _unread or _memory
};

struct MappedPeers {
  /// The gate's own client, which must outlive the watch. It reports which lists the GPU requires.
  /// If it is null, all lists count.
  governor::Client* governor = nullptr;
  std::function<void(const CodeNote&)> note;  ///< Optional.
};

/// Scans and hashes on its own thread, so that gigabytes of libraries do not delay the gate.
class MappedWatch final : public JobWatch {
 public:
  /// Reads the lists. Errors: those of ApprovedCode::read and of the governor.
  [[nodiscard]] static Outcome<std::unique_ptr<MappedWatch>> make(MappedRules rules,
                                                                  MappedPeers peers);
  MappedWatch(const MappedWatch&) = delete;
  MappedWatch& operator=(const MappedWatch&) = delete;
  MappedWatch(MappedWatch&&) = delete;
  MappedWatch& operator=(MappedWatch&&) = delete;
  ~MappedWatch() override;

  void begin(pid_t group) override;
  /// Errors, only if the rules refuse: errc::gate_code_unlisted with the digest, and
  /// errc::gate_code_unread.
  [[nodiscard]] Outcome<void> look() override;

 private:
  MappedWatch(MappedRules rules, MappedPeers peers)
      : rules_(std::move(rules)), peers_(std::move(peers)), digests_(rules_.cache) {}

  void scan(pid_t group);
  [[nodiscard]] Outcome<void> read_lists();
  [[nodiscard]] std::vector<CodeNote> unapproved(const std::vector<SeenCode>& seen) const;
  void tell(const std::vector<CodeNote>& found);
  [[nodiscard]] Outcome<void> judge(const std::vector<SeenCode>& seen);

  MappedRules rules_;
  MappedPeers peers_;
  ApprovedCode approved_;
  std::set<SeenCode> noted_;  ///< Already reported, with the process ID cleared.
  std::mutex mutex_;
  std::condition_variable changed_;
  /// The latest scan that look() has not consumed. Guarded by mutex_.
  std::optional<std::vector<SeenCode>> seen_;
  Outcome<void> objection_;
  std::atomic<bool> stop_ = false;
  CodeDigests digests_;  ///< Used only by the thread while it runs.
  std::thread thread_;
};

}  // namespace daymark::gate
