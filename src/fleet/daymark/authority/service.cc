#include "daymark/authority/service.h"

#include <optional>

#include "daymark/authority/access/grant_folder.h"
#include "daymark/authority/postgres/replica.h"
#include "daymark/authority/postgres/state.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/storage/residence.h"
#include "daymark/authority/storage/sqlite_records.h"
#include "daymark/base/file.h"
#include "daymark/base/log.h"
#include "daymark/order/charter/check.h"
#include "daymark/tlog/errors.h"

namespace daymark::authority {

namespace {

Outcome<Residence> residence_in(const store::PostgresUrl& url) {
  DAYMARK_TRY(const auto session, postgres::Session::open(url));
  DAYMARK_TRY(const StoreState state, postgres::state_of(session->database()));
  return state.residence;
}

/// An unreachable database does not prevent serving a fleet that is in the directory.
Outcome<bool> is_in_folder(const std::string& folder, const store::PostgresUrl& url) {
  const Outcome<Residence> there = residence_in(url);
  DAYMARK_TRY(const StoreState here, folder_state(folder));
  if (here.residence == Residence::vacant) return false;
  if (here.residence == Residence::home && there == Residence::home) {
    return refuse(errc::authority_store_taken, url.name(), folder + " also contains a fleet");
  }
  // If the fleet has moved out of the directory, an empty database must not start a new fleet.
  return here.residence == Residence::home || there == Residence::vacant;
}

}  // namespace

Outcome<std::optional<store::PostgresUrl>> database_in_use(const std::string& folder,
                                                           const std::string& store) {
  if (store.empty()) return std::nullopt;
  DAYMARK_TRY(store::PostgresUrl url, store::PostgresUrl::parse(store));
  if (folder.empty()) return url;
  DAYMARK_TRY(const bool in_folder, is_in_folder(folder, url));
  return in_folder ? std::nullopt : std::optional(std::move(url));
}

Outcome<std::unique_ptr<Service>> open_service(const ServiceParts& parts) {
  DAYMARK_TRY(const auto database, database_in_use(parts.options.folder, parts.options.store));
  return database ? postgres::open_replica(*database, parts) : open_folder_service(parts);
}

Outcome<void> check_fairness(const order::Charter& charter, bool is_new_fleet) {
  if (charter.edition == order::Edition::first || charter.trial) return {};
  const std::vector<order::CharterFinding> findings = order::check_charter(charter);
  if (findings.empty()) return {};
  if (is_new_fleet) {
    return refuse(findings.front().rule, "charter",
                  "run `daymark charter check`, then fix the charter or mark it as a trial");
  }
  write_log(LogLevel::warning, "authority", unfair_charter_warning);
  return {};
}

Outcome<tlog::LogStore> open_or_create_log(Records& records,
                                           const std::function<Outcome<tlog::LogStore>()>& open,
                                           const std::function<Outcome<tlog::LogStore>()>& create) {
  Outcome<tlog::LogStore> log = open();
  if (log || log.error().error.code != errc::log_missing) return log;
  DAYMARK_TRY(const std::vector<StoredOrder> orders, records.orders_page({.after = 0, .limit = 1}));
  if (!orders.empty()) return log;
  return create();
}

namespace {

class FolderService final : public Service {
 public:
  FolderService(std::string folder, tlog::FolderLock lock)
      : folder_(std::move(folder)), lock_(std::move(lock)), grants_(GrantFolder(folder_)) {}

  Outcome<void> open(const ServiceParts& parts) {
    DAYMARK_TRY(archive_, open_leaf_archive(calls_, folder_ + "/batches"));
    DAYMARK_TRY(records_, open_sqlite_records(folder_ + "/authority.db", archive_.get()));
    const std::string log_folder = folder_ + "/log";
    DAYMARK_TRY(tlog::LogStore log,
                open_or_create_log(
                    *records_, [&] { return tlog::LogStore::open(log_folder, parts.log); },
                    [&] { return tlog::LogStore::create(log_folder, parts.log); }));
    publisher_.emplace(std::move(log), parts.peers, *records_);
    DAYMARK_TRY(renewals_,
                RenewalDesk::open({records_.get(), std::make_unique<tlog::FolderDisk>(folder_),
                                   lanes::fastest_verifier()}));
    authority_.emplace(AuthorityParts{records_.get(), archive_.get(), &*publisher_, renewals_.get(),
                                      &parts.clock, &parts.random, parts.charter, &grants_,
                                      &parts.watch, parts.options.rate, nullptr, true});
    return authority_->start();
  }

  Authority& authority() override { return *authority_; }

  GrantSource& grants() override { return grants_; }

  Outcome<void> begin(const std::string& /*url*/) override { return {}; }

  bool must_leave() override { return is_folder_wanted(folder_); }

 private:
  std::string folder_;
  tlog::FolderLock lock_;
  WatchedGrants grants_;
  PosixCalls calls_;
  std::unique_ptr<LeafArchive> archive_;
  std::unique_ptr<Records> records_;
  std::optional<Publisher> publisher_;
  std::unique_ptr<RenewalDesk> renewals_;
  std::optional<Authority> authority_;
};

Outcome<void> with_restore_advice(Outcome<void> opened, const std::string& folder) {
  if (opened) return opened;
  const Errc code = opened.error().error.code;
  if (code != errc::log_behind && code != errc::log_forked) return opened;
  return refuse(code, folder, "fetch the rest of the log with `daymark fleet restore`");
}

}  // namespace

Outcome<std::unique_ptr<Service>> open_folder_service(const ServiceParts& parts) {
  const std::string& folder = parts.options.folder;
  if (is_folder_wanted(folder)) return refuse(errc::authority_moving, folder);
  DAYMARK_TRY(const StoreState state, folder_state(folder));
  DAYMARK_TRY(const order::Charter first, about(order::parse_charter(parts.charter), "charter"));
  if (state.residence == Residence::vacant) DAYMARK_CHECK(check_fairness(first, true));
  DAYMARK_CHECK(make_folder(folder));
  DAYMARK_CHECK(GrantFolder(folder).read());
  DAYMARK_TRY(tlog::FolderLock lock, tlog::FolderLock::take(folder + "/batches"));
  DAYMARK_CHECK(check_folder_usable(folder));
  auto out = std::make_unique<FolderService>(folder, std::move(lock));
  DAYMARK_CHECK(with_restore_advice(out->open(parts), folder));
  return std::unique_ptr<Service>(std::move(out));
}

}  // namespace daymark::authority
