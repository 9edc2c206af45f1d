// The owner's side of `POST /release`, which answers key requests over HTTP.
#pragma once

#include <functional>
#include <string>

#include "daymark/authority/access/door.h"
#include "daymark/authority/access/grant_folder.h"
#include "daymark/sealing/release_service.h"

namespace daymark::unseal {

struct KeyServerOptions {
  std::string policy;       ///< Policy text. If empty, the policy in the sealed data is used.
  std::string credentials;  ///< Directory of the credentials that hosts may present.
  /// Called with each decision and the address of the host that asked.
  std::function<void(const sealing::ReleaseAnswer&, const std::string& peer)> on_decision;
};

/// The key file is locked only during a request, so `daymark gate seal release` can run in between.
/// Not thread-safe.
class KeyServer {
 public:
  /// `clock` and `random` must outlive the server.
  KeyServer(sealing::ReleaseService service, KeyServerOptions options, Clock& clock,
            Random& random);

  [[nodiscard]] net::HttpResponse handle(const net::HttpRequest& request);

 private:
  sealing::ReleaseService service_;
  KeyServerOptions options_;
  Clock& clock_;
  Random& random_;
  authority::WatchedGrants grants_;
  authority::Door access_;
};

/// Creates a credential for hosts if the directory has no grants yet. Returns the path of the
/// credential file. Errors: errc::file_not_written, those of GrantFolder.
[[nodiscard]] Outcome<std::string> ensure_host_credential(const std::string& directory,
                                                          UnixMillis now, Random& random);

}  // namespace daymark::unseal
