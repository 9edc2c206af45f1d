// Remembers what the watcher has reported, and keeps each notification until it has been delivered.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "daymark/base/failure.h"
#include "daymark/watch/event.h"

namespace daymark::watch {

/// Sends one notification, whose fields docs/reference/formats.md describes.
using Deliver = std::function<Outcome<void>(const nlohmann::json& notification)>;

/// Returns a sentence about how the condition with this subject has ended, or an empty string.
using DescribeEnd = std::function<std::string(const std::string& subject)>;

/// Each change is written to disk at once. If that fails, the change is kept in memory and is still
/// delivered, so that a full disk does not silence the watcher. Not thread-safe.
class Outbox {
 public:
  /// A destination that is new gets the events that are current. One that is no longer named keeps
  /// collecting notifications, in case it is named again. Errors: errc::json_malformed, and those
  /// of reading and writing the file.
  [[nodiscard]] static Outcome<Outbox> open(std::string file,
                                            std::span<const std::string> destinations);

  /// Writes any changes that are not on disk yet. Errors: those of write_text.
  [[nodiscard]] Outcome<void> save();

  /// Reports something that has happened. It stays current until a day after its deadline and its
  /// end, and is not repeated meanwhile. Errors: those of save, after which the caller must add it
  /// again.
  [[nodiscard]] Outcome<void> add(const Event& event, UnixMillis now);

  /// Changes the action and the end of a current event that `add` has reported. It sends nothing.
  void revise(const Event& event);

  /// Replaces the conditions that `source` has found. New and changed ones are reported, and so are
  /// those whose deadline is now less than 30, 7 or 1 days away. Missing ones are reported as
  /// resolved.
  void update(const std::string& source, std::span<const Event> conditions, UnixMillis now,
              const DescribeEnd& describe_end = {});

  /// Sends the destination's notifications in order, up to the first error, which it returns.
  [[nodiscard]] Outcome<void> deliver(const std::string& destination, const Deliver& send);

  [[nodiscard]] std::size_t undelivered(const std::string& destination) const;

  /// The last notification of each current event.
  [[nodiscard]] std::vector<nlohmann::json> current() const;

 private:
  Outbox(std::string file, nlohmann::json state)
      : file_(std::move(file)), state_(std::move(state)) {}

  void commit(nlohmann::json next);

  std::string file_;
  nlohmann::json state_;
  bool is_saved_ = true;
};

}  // namespace daymark::watch
