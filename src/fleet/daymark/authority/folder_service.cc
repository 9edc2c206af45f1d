#include <optional>

#include "daymark/authority/access/grant_folder.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/service.h"
#include "daymark/authority/storage/residence.h"
#include "daymark/authority/storage/sqlite_records.h"
#include "daymark/base/file.h"
#include "daymark/tlog/errors.h"

namespace daymark::authority {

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
