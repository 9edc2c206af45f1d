// Where the owner of sealed data decides on requests: key, policy and log of releases.
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "daymark/net/descriptor.h"
#include "daymark/sealing/owner_key.h"
#include "daymark/sealing/release_log.h"

namespace daymark::cli {

/// One key file and the log beside it. Programs that answer with one key take turns. Not safe from
/// several threads.
class OwnerDesk {
 public:
  /// Errors: errc::secret_exposed, errc::sealing_form; those of
  /// read_log.
  [[nodiscard]] static Outcome<OwnerDesk> open(const std::string& key_file);

  struct Question {
    ByteView request;
    std::string policy;  ///< text; empty: the one that the data were sealed under
    std::vector<Byte> challenge;
    UnixMillis now;
  };

  /// Notes what becomes of the request before anything is handed out. Errors: those of parse_policy
  /// and answer_request; errc::file_not_written, and then nothing was released.
  [[nodiscard]] Outcome<sealing::ReleaseAnswer> answer(const Question& question);

  [[nodiscard]] const std::string& log_file() const { return log_file_; }

 private:
  OwnerDesk() = default;

  [[nodiscard]] Outcome<void> catch_up();

  std::string key_file_;
  sealing::OwnerKey key_;
  std::string log_file_;
  std::deque<std::vector<Byte>> pieces_;  ///< of the file; `log_` views them
  std::optional<sealing::ReleaseLog> log_;
  std::uintmax_t size_ = 0;  ///< of the file when it was last read or written
};

/// The log that lies beside a key.
[[nodiscard]] std::string release_log_of(const std::string& key_file);

}  // namespace daymark::cli
