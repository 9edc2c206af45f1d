// Follows all logs of one fleet at once (PROTOCOL §1.1).
//
// A charter may name several logs of different operators, and a proof from any of them counts. So
// an order may rest on an amendment in another log, and a leaf or an attestation on any of them.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "daymark/monitor/monitor.h"

namespace daymark::monitor {

/// One log, its monitor and where it is read. All monitors but the first are opened beside it.
struct FollowedLog {
  std::string origin;
  std::unique_ptr<Monitor> monitor;
  std::unique_ptr<LogSource> source;  ///< none: only heads and documents from elsewhere
};

/// Not thread-safe. Errors are those of the monitors.
class LogGroup {
 public:
  explicit LogGroup(FollowedLog first) { add(std::move(first)); }

  void add(FollowedLog log) { logs_.push_back(std::move(log)); }

  [[nodiscard]] const Monitor& first() const { return *logs_.front().monitor; }

  [[nodiscard]] bool follows(const std::string& origin) const;

  /// Runs one round over all logs. All are fetched before anything is verified. Errors: that of the
  /// first unreachable log, after the rest of the round is done.
  [[nodiscard]] Outcome<void> look(std::span<LogSource* const> mirrors);

  /// Each monitor takes the checkpoints of its own log.
  [[nodiscard]] Outcome<void> hear(const std::string& note, const std::string& source);
  /// Succeeds if any of the logs had the attested head.
  [[nodiscard]] Outcome<void> check_attestation(ByteView attestation, const std::string& source);
  /// Verifies the leaf against the log that contains it.
  [[nodiscard]] Outcome<void> check_leaf(ByteView file, const std::string& source);

  /// Takes the new alarms; where there are several logs, each names its own.
  [[nodiscard]] std::vector<Alarm> take_alarms();

  /// The sources that could not be reached in the last round.
  [[nodiscard]] std::vector<Failure> unheard() const;

 private:
  std::vector<FollowedLog> logs_;
};

}  // namespace daymark::monitor
