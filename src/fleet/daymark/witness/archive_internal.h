// A mirror's copies of its logs, and how it takes over what is new.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/net/http/http.h"
#include "daymark/net/http/http_client.h"
#include "daymark/tlog/mirror_store.h"
#include "daymark/witness/service.h"

namespace daymark::witness {

/// SHA-256(origin) in hexadecimal: under it C2SP has witnesses and mirrors serve a log.
[[nodiscard]] std::string origin_hash(std::string_view origin);

/// A checkpoint with the log's own signatures, since a request may carry lines of anybody, and with
/// `more` lines.
[[nodiscard]] std::string signed_text(const tlog::Checkpoint& checkpoint,
                                      const tlog::VerifierKey& key, std::string_view more);

/// Not thread-safe.
class Archive final : public tlog::MirrorArchive {
 public:
  explicit Archive(Millis fetch_timeout) { limits_.answer_timeout = fetch_timeout; }

  /// Errors: those of MirrorStore::open, errc::note_vkey, errc::witness_no_source.
  [[nodiscard]] Outcome<void> add(const WatchedLog& log, const std::string& folder);

  [[nodiscard]] bool stored_through(std::string_view origin, const tlog::TreeHead& head) override;

  /// Fetches what `checkpoint` has and the copy lacks, and keeps it if it leads to the signed root.
  /// Errors: errc::witness_origin, those of fetch_entries and MirrorStore::adopt.
  [[nodiscard]] Outcome<void> take_over(const tlog::Checkpoint& checkpoint);

  /// Serves `checkpoint` with `cosignature`, which the mirror made. Errors: as take_over.
  [[nodiscard]] Outcome<void> publish(const tlog::Checkpoint& checkpoint,
                                      std::string_view cosignature);

  /// The file behind "/checkpoint" or "/tile/…", of the log that "/log/<id>" or "/<origin's hash>"
  /// before it names (C2SP tlog-mirror).
  [[nodiscard]] net::HttpResponse serve(std::string_view path) const;

 private:
  struct Copy {
    WatchedLog log;
    std::string origin;
    std::string id;
    tlog::MirrorStore store;
  };

  [[nodiscard]] Copy* find(std::string_view origin);

  net::HttpLimits limits_;
  std::vector<std::unique_ptr<Copy>> copies_;
};

}  // namespace daymark::witness
