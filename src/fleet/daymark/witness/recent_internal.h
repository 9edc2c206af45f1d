// The newest checkpoint of each log that a witness cosigned, as it serves them (C2SP tlog-witness:
// GET <origin's hash>/checkpoint), and the earlier ones (GET <origin's hash>/checkpoint?from=SIZE).
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "daymark/net/http/http.h"
#include "daymark/tlog/checkpoint.h"
#include "daymark/witness/checkpoint_history.h"
#include "daymark/witness/service.h"

namespace daymark::witness {

/// Kept in files, but not synced: after a crash the next head brings them back. Not thread-safe.
class RecentCheckpoints {
 public:
  /// Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> open(std::string folder, const std::vector<WatchedLog>& logs);

  /// `cosignature` is the witness's answer to it. A file that can't be written is passed over.
  void keep(const tlog::Checkpoint& checkpoint, std::string_view cosignature);

  /// None for another path, and for a log of which nothing was cosigned.
  [[nodiscard]] std::optional<net::HttpResponse> serve(const net::HttpRequest& request) const;

 private:
  std::string folder_;
  std::map<std::string, std::string, std::less<>> vkeys_;            ///< by origin
  std::map<std::string, std::string, std::less<>> texts_;            ///< by the origin's hash
  std::map<std::string, CheckpointHistory, std::less<>> histories_;  ///< by the origin's hash
};

}  // namespace daymark::witness
