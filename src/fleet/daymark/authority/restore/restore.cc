#include "daymark/authority/restore/restore.h"

#include <algorithm>
#include <filesystem>
#include <ranges>

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/storage/residence.h"
#include "daymark/authority/storage/sqlite_records.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/folder_copy.h"
#include "daymark/base/staging_directory.h"
#include "daymark/net/descriptor.h"
#include "daymark/order/errors.h"
#include "daymark/store/sqlite.h"
#include "daymark/tlog/errors.h"
#include "daymark/tlog/note_writer.h"
#include "daymark/tlog/policy.h"

namespace daymark::authority {

namespace {

namespace fs = std::filesystem;

bool restore_path_exists(const std::string& path) {
  std::error_code none;
  return fs::exists(path, none);
}

/// The verifier key of the log in `directory`, among the logs of the charter.
Outcome<std::string> log_vkey_of(const std::string& directory, const order::Charter& charter) {
  const std::string file = directory + "/log/head.signed";
  DAYMARK_TRY(const std::string text, read_text(file, tlog::note_size_max));
  DAYMARK_TRY(const tlog::Checkpoint head, about(tlog::parse_checkpoint(text), file));
  DAYMARK_TRY(const tlog::Policy policy, about(tlog::Policy::parse(charter.log_policy), "charter"));
  for (const tlog::VerifierKey& log : policy.logs()) {
    if (tlog::verify_log_signature(head, log))
      return tlog::format_vkey(log.name, log.type, log.key);
  }
  return refuse(errc::checkpoint_unsigned, directory,
                "it belongs to another fleet than the charter");
}

/// Copies everything but the log, which is rebuilt.
Outcome<void> copy_records(const std::string& backup, const std::string& staging) {
  std::error_code failed;
  fs::permissions(staging, fs::perms::owner_all, failed);
  for (const char* name : {"batches", "requests", "grants"}) {
    DAYMARK_CHECK(copy_folder(backup + "/" + name, staging + "/" + name));
    fs::permissions(staging + "/" + name, fs::perms::owner_all, failed);
  }
  for (const char* name : {"/authority.db", "/authority.db-wal", "/last-backup"}) {
    if (restore_path_exists(backup + name) &&
        !fs::copy_file(backup + name, staging + name, failed)) {
      return refuse(errc::file_not_written, staging + name, failed.message());
    }
  }
  for (const fs::directory_entry& file : fs::recursive_directory_iterator(staging, failed))
    fs::permissions(file, fs::perms::owner_write, fs::perm_options::add, failed);
  DAYMARK_TRY(store::Database database, store::Database::open(staging + "/authority.db",
                                                              {.mode = store::OpenMode::existing}));
  return database.check();
}

/// The steps of one restore, in a staging directory that has the backup's records.
class Rebuild {
 public:
  Rebuild(const RestoreRequest& request, Records& records, OrderDesk& orders, std::string vkey)
      : request_(request),
        records_(records),
        orders_(orders),
        vkey_(std::move(vkey)),
        origin_(vkey_.substr(0, vkey_.find('+'))),
        cosigners_(vkey_, request.local, request.open_source) {}

  Outcome<RestoreReport> run(const std::string& log_directory) {
    DAYMARK_TRY(LogRecovery log, open_log(log_directory));
    DAYMARK_TRY(const std::uint64_t chips_before, records_.chip_count());
    RecordRecovery recovery(
        {records_, orders_, cosigners_, log.log(), request_.opener, {report_.backup_entries}});
    add_cosigners();
    // An amendment can name further mirrors, which have the entries that follow it.
    do {
      DAYMARK_CHECK(log.extend());
      DAYMARK_CHECK(recovery.replay());
    } while (add_cosigners());
    if (recovery.result().sealed.empty()) {
      DAYMARK_CHECK(check_responses());
      DAYMARK_CHECK(log.check_complete());
      DAYMARK_CHECK(publish(log.log()));
      DAYMARK_TRY(const bool all_kept, log.keep_uncosigned());
      report_.discarded_uncosigned = !all_kept;
      DAYMARK_CHECK(recovery.replay());
    }
    report_.records = recovery.result();
    report_.log_entries = log.log().tree().size().value;
    DAYMARK_TRY(const std::vector<ChipRecord> chips, records_.chips());
    for (const ChipRecord& chip : std::span(chips).subspan(chips_before))
      report_.new_chips.push_back(chip.chip);
    return report_;
  }

 private:
  Outcome<LogRecovery> open_log(const std::string& log_directory) {
    std::vector<tlog::TiledStore> copies;
    DAYMARK_TRY(tlog::TiledStore backed_up, read_log(request_.backup + "/log", vkey_));
    copies.push_back(std::move(backed_up));
    // The directory that is replaced may be damaged, or may have entries that no mirror has.
    if (auto replaced = read_log(request_.directory + "/log", vkey_)) {
      copies.push_back(*std::move(replaced));
    }
    DAYMARK_CHECK(make_folder(log_directory));
    DAYMARK_TRY(tlog::TiledStore log,
                tlog::TiledStore::open(std::make_unique<tlog::FolderDisk>(log_directory), vkey_,
                                       tlog::TiledStore::Missing::start_empty, 0));
    if (copies.front().settled().value == 0)
      DAYMARK_CHECK(log.settle(copies.front().settled_text()));
    LogRecovery out(std::move(log), std::move(copies), cosigners_);
    DAYMARK_CHECK(require_heads(out));
    for (const std::string& mirror : request_.mirrors)
      DAYMARK_CHECK(cosigners_.add(mirror));
    return out;
  }

  Outcome<void> require_heads(LogRecovery& log) {
    DAYMARK_TRY(const std::string cosigned, records_.cosigned_head(origin_));
    if (!cosigned.empty()) {
      DAYMARK_CHECK(log.require(request_.backup, cosigned));
      report_.backup_entries = cosigners_.head_of(cosigned)->size.value;
    }
    for (const std::string& directory : {request_.backup, request_.directory}) {
      const std::string file = directory + "/log/head.seen";
      const std::string seen = read_text(file, tlog::note_size_max).value_or("");
      if (cosigners_.head_of(seen)) DAYMARK_CHECK(log.require(file, seen));
    }
    return {};
  }

  /// Adds those of the charter in force and of the newest one. Returns true if any were new.
  bool add_cosigners() {
    const Result<order::Charter> in_force = orders_.charter();
    const auto newest = order::parse_charter(orders_.charters().links().back()->charter.encoded);
    const bool added = in_force && cosigners_.add(*in_force);
    return (newest && cosigners_.add(*newest)) || added;
  }

  /// A cosigned head that turns up after the log has continued would stop the log for good.
  Outcome<void> check_responses() {
    DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
    report_.skipped = cosigners_.silent(charter);
    const bool is_quorum = cosigners_.silent_quorum(charter);
    if (report_.skipped.empty() || (request_.skip_unreachable && !is_quorum)) return {};
    return refuse(cosigners_.all().at(report_.skipped.front()).failure->error.code,
                  fmt::format("{}", fmt::join(report_.skipped, ", ")),
                  is_quorum
                      ? "these witnesses are a quorum and may know of later entries, so start them"
                      : "these witnesses or mirrors may know of later entries. Start them, or pass "
                        "--skip-unreachable if they are lost for good");
  }

  Outcome<void> publish(tlog::TiledStore& log) {
    DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
    const TreeSize size = log.tree().size();
    if (size.value == 0) return {};
    if (size.value > report_.backup_entries) {
      const std::string merged = cosigners_.first_from(size, charter);
      DAYMARK_CHECK(
          records_.put_cosigned_head(origin_, merged.empty() ? log.settled_text() : merged));
    }
    DAYMARK_TRY(const std::string cosigned, records_.cosigned_head(origin_));
    return log.publish(cosigned);
  }

  const RestoreRequest& request_;
  Records& records_;
  OrderDesk& orders_;
  std::string vkey_;
  std::string origin_;
  Cosigners cosigners_;
  RestoreReport report_;
};

Outcome<RestoreReport> rebuild_in(const std::string& staging, const RestoreRequest& request,
                                  Clock& clock) {
  DAYMARK_TRY(const order::Charter first, about(order::parse_charter(request.charter), "charter"));
  DAYMARK_TRY(std::string vkey, log_vkey_of(request.backup, first));
  DAYMARK_CHECK(make_folder(staging));
  DAYMARK_CHECK(copy_records(request.backup, staging));
  PosixCalls calls;
  DAYMARK_TRY(const auto archive, open_leaf_archive(calls, staging + "/batches"));
  DAYMARK_TRY(const auto records, open_sqlite_records(staging + "/authority.db", archive.get()));
  Publisher without_log({}, *records);
  OrderDesk orders(*records, *archive, without_log, clock, request.charter);
  DAYMARK_CHECK(orders.load());
  return Rebuild(request, *records, orders, std::move(vkey)).run(staging + "/log");
}

/// Returns where the previous directory was moved to.
Outcome<std::string> put_in_place(const std::string& staging, const std::string& directory) {
  const net::Descriptor written(::open(staging.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!written.is_open() || ::syncfs(written.get()) != 0) {
    return refuse(errc::file_not_written, staging, net::os_error_text());
  }
  std::string kept;
  std::error_code failed;
  if (restore_path_exists(directory)) {
    for (int number = 1; kept.empty() || restore_path_exists(kept); ++number)
      kept = fmt::format("{}.replaced-{}", directory, number);
    fs::rename(directory, kept, failed);
    if (failed) return refuse(errc::file_not_written, kept, failed.message());
  }
  fs::rename(staging, directory, failed);
  if (!failed) return kept;
  const std::string why = failed.message();
  if (!kept.empty()) fs::rename(kept, directory, failed);
  return refuse(errc::file_not_written, directory, why);
}

/// Locks the directory of a stopped authority, so that it cannot start meanwhile.
Outcome<std::optional<tlog::FolderLock>> lock_if_used(const std::string& directory) {
  if (!restore_path_exists(directory + "/batches/lock")) return std::nullopt;
  Outcome<tlog::FolderLock> lock = tlog::FolderLock::take(directory + "/batches");
  if (!lock) return refuse(lock.error().error.code, directory, lock.error().detail);
  return *std::move(lock);
}

}  // namespace

Outcome<RestoreReport> restore_authority(const RestoreRequest& request, Clock& clock) {
  if (!restore_path_exists(request.backup + "/authority.db")) {
    return refuse(errc::file_not_opened, request.backup, "it is not a backup of an authority");
  }
  DAYMARK_CHECK(check_folder_usable(request.backup));
  DAYMARK_CHECK(check_folder_usable(request.directory));
  std::error_code none;
  const fs::path resolved = fs::weakly_canonical(fs::absolute(request.directory, none), none);
  const std::string directory = resolved.has_filename() ? resolved : resolved.parent_path();
  const bool is_authoritys = restore_path_exists(directory + "/authority.db") ||
                             restore_path_exists(directory + "/log/head.signed") ||
                             restore_path_exists(directory + "/batches") ||
                             restore_path_exists(directory + "/grants");
  if (restore_path_exists(directory) && !is_authoritys && !fs::is_empty(directory, none)) {
    return refuse(errc::file_exists, directory, "it is not an authority's directory");
  }
  DAYMARK_TRY(const auto lock, lock_if_used(directory));
  DAYMARK_TRY(const StagingDirectory place, StagingDirectory::make(directory));
  const std::string staging = place.path();
  Outcome<RestoreReport> out = rebuild_in(staging, request, clock);
  if (out && out->records.sealed.empty()) {
    const Outcome<std::string> replaced = put_in_place(staging, directory);
    if (replaced) out->replaced = *replaced;
    if (!replaced) out = std::unexpected(replaced.error());
  }
  if (!out && out.error().subject.starts_with(staging)) {
    out.error().subject.replace(0, staging.size(), request.backup);
  }
  return out;
}

Outcome<std::optional<std::uint64_t>> cosigned_entries(const std::string& directory,
                                                       const FolderFacts& facts,
                                                       std::vector<LocalCosigner> local) {
  DAYMARK_TRY(const order::Charter oldest,
              about(order::parse_charter(facts.charters.front()), "charter"));
  DAYMARK_TRY(const std::string vkey, log_vkey_of(directory, oldest));
  DAYMARK_TRY(const tlog::TiledStore log, read_log(directory + "/log", vkey));
  Cosigners cosigners(vkey, std::move(local), open_log_source);
  // The newest charter may not be in force yet.
  for (const auto& encoded : facts.charters | std::views::reverse | std::views::take(2)) {
    DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
    cosigners.add(charter);
  }
  std::optional<std::uint64_t> out;
  for (const auto& [location, cosigner] : cosigners.all()) {
    if (cosigner.checkpoint.empty()) continue;
    out = std::max(out.value_or(0), cosigner.head.size.value);
    const Result<tlog::TreeHead> own = log.tree().head_at(cosigner.head.size);
    if (own && *own != cosigner.head) {
      return refuse(errc::log_forked, directory, "run `daymark fleet restore`");
    }
  }
  return out;
}

}  // namespace daymark::authority
