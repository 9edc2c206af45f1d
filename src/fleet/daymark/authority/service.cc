#include "daymark/authority/service.h"

#include "daymark/authority/postgres/replica.h"
#include "daymark/authority/postgres/state.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/storage/residence.h"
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

/// A database that is away does not keep a folder from serving its fleet.
Outcome<bool> is_in_folder(const std::string& folder, const store::PostgresUrl& url) {
  const Outcome<Residence> there = residence_in(url);
  DAYMARK_TRY(const StoreState here, folder_state(folder));
  if (here.residence == Residence::vacant) return false;
  if (here.residence == Residence::home && there == Residence::home) {
    return refuse(errc::authority_store_taken, url.name(), folder + " also contains a fleet");
  }
  // A folder that was left must not be followed by a new fleet in a database that is empty.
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

}  // namespace daymark::authority
