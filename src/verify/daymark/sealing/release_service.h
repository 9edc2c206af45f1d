// Answers key requests for the owner of sealed data, and records each decision in the release log.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "daymark/sealing/owner_key.h"
#include "daymark/sealing/release_log.h"

namespace daymark::sealing {

struct KeyRequest {
  ByteView request;
  std::string policy;  ///< Policy text. If empty, the policy in the sealed data is used.
  std::vector<Byte> challenge;
  UnixMillis now;
};

/// Works on one key file and the log next to it. Processes that use the same key file take turns
/// through a file lock. Not thread-safe.
class ReleaseService {
 public:
  /// Errors: errc::secret_exposed, errc::sealing_form, those of read_log.
  [[nodiscard]] static Outcome<ReleaseService> open(const std::string& key_file, ZoneOf zones);

  /// Appends the decision to the log before it returns a grant. Errors: those of parse_policy and
  /// answer_request; errc::file_not_written, in which case nothing was released.
  [[nodiscard]] Outcome<ReleaseAnswer> answer(const KeyRequest& request, Random& random);

  [[nodiscard]] const std::string& log_file() const { return log_file_; }

 private:
  ReleaseService() = default;
  [[nodiscard]] Outcome<void> reload_if_changed();
  [[nodiscard]] Outcome<void> append(ReleaseLog& log, const std::vector<Byte>& entry);

  std::string key_file_;
  OwnerKey key_;
  ZoneOf zones_;
  std::string log_file_;
  std::deque<std::vector<Byte>> buffers_;  ///< The file's content, which `log_` points into.
  std::optional<ReleaseLog> log_;
  std::uintmax_t size_ = 0;  ///< Size of the file when it was last read or written.
};

/// The path of the release log that belongs to a key file.
[[nodiscard]] std::string release_log_of(const std::string& key_file);

}  // namespace daymark::sealing
