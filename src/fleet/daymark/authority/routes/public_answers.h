// The latest answers of the routes that need no credential. Strangers who ask in great numbers get
// these, and so take neither a place in the authority's queue nor its lock.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "daymark/base/mutex.h"
#include "daymark/base/units.h"
#include "daymark/net/http/http.h"

namespace daymark::authority {

/// Safe from several threads.
class PublicAnswers {
 public:
  /// None where there is no answer of the last second.
  [[nodiscard]] std::optional<net::HttpResponse> find(const net::HttpRequest& request,
                                                      UnixMillis now) const;
  void keep(const net::HttpRequest& request, const net::HttpResponse& response, UnixMillis now);
  /// After anything that may change them.
  void clear();

 private:
  struct Kept {
    net::HttpResponse response;
    UnixMillis time;
  };

  mutable Mutex mutex_;
  std::map<std::string, Kept> by_target_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace daymark::authority
