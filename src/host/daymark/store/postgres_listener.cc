#include "daymark/store/postgres_listener.h"

#include "daymark/store/postgres_link_internal.h"

namespace daymark::store {

PostgresListener::PostgresListener(PostgresUrl url, std::string channel)
    : url_(std::move(url)), channel_(std::move(channel)) {}

PostgresListener::~PostgresListener() = default;

Outcome<bool> PostgresListener::wait(Millis timeout) {
  if (!link_) {
    DAYMARK_TRY(internal::Link link, internal::Link::connect(url_, seconds(4)));
    DAYMARK_CHECK(link.transact(Pipeline().add("LISTEN " + channel_)));
    link_ = std::make_unique<internal::Link>(std::move(link));
    return true;
  }
  Outcome<bool> out = link_->await_notification(timeout);
  if (!out) link_.reset();
  return out;
}

}  // namespace daymark::store
