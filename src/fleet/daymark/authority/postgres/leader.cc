#include <fmt/format.h>

#include "daymark/authority/postgres/leader_internal.h"
#include "daymark/authority/postgres/leaves.h"
#include "daymark/authority/postgres/log_files.h"
#include "daymark/authority/postgres/records.h"
#include "daymark/authority/service.h"
#include "daymark/base/log.h"

namespace daymark::authority::postgres {

Outcome<void> Leader::step() {
  if (const std::optional<LeaseToken> token = opened()) {
    if (holds(*token)) return {};
    close();
    parts_.lease.abandon(*token);
    write_log(LogLevel::warning, "authority", "this replica is no longer the leader");
  }
  const LeaseView lease = parts_.lease.view();
  if (!lease.token) return {};
  Outcome<void> done = open(*lease.token);
  if (done) {
    write_log(LogLevel::info, "authority",
              fmt::format("this replica is the leader for term {}", lease.term));
  } else {
    close();
    parts_.lease.abandon(*lease.token);
  }
  return done;
}

bool Leader::leads() const {
  const std::optional<LeaseToken> token = opened();
  return token && holds(*token) && parts_.lease.view().is_alive;
}

void Leader::remember(TreeSize size, std::string_view checkpoint) {
  const MutexLock lock(mutex_);
  if (size <= newest_size_) return;
  newest_size_ = size;
  newest_head_ = checkpoint;
}

Outcome<void> Leader::open(const LeaseToken& token) {
  Session& session = parts_.log;
  session.lead(token);
  DAYMARK_CHECK(remove_unfinished_leaves(session));
  const tlog::NoteSigner& signer = parts_.signer;
  DAYMARK_TRY(
      tlog::LogStore log,
      open_or_create_log(
          *records_in(session),
          [&] { return tlog::LogStore::open_on(log_files_in(session), signer, log_fold_bytes); },
          [&] {
            return tlog::LogStore::create_on(log_files_in(session), signer, log_fold_bytes);
          }));
  Authority& authority = parts_.authority;
  const auto routes_wait = authority.lock();
  parts_.records.lead(token);
  authority.publisher().replace_log(std::move(log));
  authority.issues().forget();
  DAYMARK_CHECK(authority.publisher().check_cosigned_head());
  const MutexLock lock(mutex_);
  if (!newest_head_.empty()) DAYMARK_CHECK(authority.publisher().hear_head(newest_head_));
  opened_ = token;
  return {};
}

void Leader::close() {
  const auto routes_wait = parts_.authority.lock();
  parts_.authority.publisher().replace_log(std::nullopt);
  parts_.records.lead(std::nullopt);
  parts_.log.lead(std::nullopt);
  const MutexLock lock(mutex_);
  opened_.reset();
}

bool Leader::holds(const LeaseToken& token) const {
  return parts_.lease.view().token == token && parts_.records.token() == token &&
         parts_.log.token() == token;
}

std::optional<LeaseToken> Leader::opened() const {
  const MutexLock lock(mutex_);
  return opened_;
}

}  // namespace daymark::authority::postgres
