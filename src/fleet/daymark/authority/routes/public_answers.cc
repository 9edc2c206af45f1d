#include "daymark/authority/routes/public_answers.h"

#include "daymark/base/timer.h"

namespace daymark::authority {

std::optional<net::HttpResponse> PublicAnswers::find(const net::HttpRequest& request,
                                                     UnixMillis now) const {
  const MutexLock lock(mutex_);
  const auto found = by_target_.find(request.path + "?" + request.query);
  if (found == by_target_.end() || has_elapsed(seconds(1), found->second.time, now)) return {};
  return found->second.response;
}

void PublicAnswers::keep(const net::HttpRequest& request, const net::HttpResponse& response,
                         UnixMillis now) {
  constexpr std::size_t kept_max = 64;
  const MutexLock lock(mutex_);
  if (by_target_.size() >= kept_max) {
    std::erase_if(by_target_, [](const auto& kept) { return !kept.first.ends_with('?'); });
  }
  by_target_[request.path + "?" + request.query] = {response, now};
}

void PublicAnswers::clear() {
  const MutexLock lock(mutex_);
  by_target_.clear();
}

}  // namespace daymark::authority
