#include "daymark/authority/storage/backup.h"

#include <filesystem>

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include "daymark/authority/orders/order_desk.h"
#include "daymark/authority/storage/residence.h"
#include "daymark/authority/storage/sqlite_records.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/folder_copy.h"
#include "daymark/base/staging_directory.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/net/descriptor.h"
#include "daymark/store/sqlite.h"
#include "daymark/tlog/errors.h"
#include "daymark/tlog/log_copy.h"
#include "daymark/tlog/note_writer.h"
#include "daymark/tlog/policy.h"
#include "daymark/tlog/tiled_store.h"

namespace daymark::authority {

namespace {

namespace fs = std::filesystem;

constexpr const char* database_name = "authority.db";
constexpr const char* backup_record_name = "last-backup";

/// A consistent copy, whatever is written meanwhile.
Outcome<void> copy_database(const std::string& folder, const std::string& out) {
  DAYMARK_TRY(store::Database database, store::Database::open(folder + "/" + database_name,
                                                              {.mode = store::OpenMode::existing}));
  const std::string target = out + "/" + database_name;
  DAYMARK_CHECK(database.run("VACUUM INTO ?", {target}));
  return {};
}

/// The log of this folder among those of the charter.
Outcome<tlog::TiledStore> open_copied_log(const std::string& folder,
                                          const order::Charter& charter) {
  DAYMARK_TRY(const tlog::Policy policy, about(tlog::Policy::parse(charter.log_policy), "charter"));
  std::optional<Failure> why;
  for (const tlog::VerifierKey& log : policy.logs()) {
    Outcome<tlog::TiledStore> store = tlog::TiledStore::open(
        std::make_unique<tlog::FolderDisk>(folder), tlog::format_vkey(log.name, log.type, log.key),
        tlog::TiledStore::Missing::refuse);
    if (store) return store;
    why = std::move(store).error();
  }
  return why ? std::unexpected(*why) : refuse(errc::note_vkey, folder);
}

}  // namespace

Outcome<void> back_up(const std::string& folder, const std::string& out) {
  DAYMARK_CHECK(check_folder_usable(folder));
  std::error_code failed;
  if (fs::exists(out, failed)) return refuse(errc::file_exists, out);
  DAYMARK_TRY(const StagingDirectory staging, StagingDirectory::make(out));
  const std::string part = staging.path();
  DAYMARK_CHECK(make_folder(part + "/log"));
  fs::permissions(part, fs::perms::owner_all, failed);
  DAYMARK_CHECK(copy_database(folder, part));
  for (const char* name : {"batches", "requests", "grants"})
    DAYMARK_CHECK(copy_folder(folder + "/" + name, part + "/" + name));
  DAYMARK_CHECK(tlog::copy_log(folder + "/log", part + "/log"));
  const net::Descriptor written(::open(part.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!written.is_open() || ::syncfs(written.get()) != 0) {
    return refuse(errc::file_not_written, part, net::os_error_text());
  }
  fs::rename(part, out, failed);
  return failed ? refuse(errc::file_not_written, out, failed.message()) : Outcome<void>{};
}

Outcome<void> record_backup(const std::string& folder, UnixMillis time) {
  return write_text(folder + "/" + backup_record_name, to_rfc3339(time) + "\n");
}

std::optional<UnixMillis> last_backup(const std::string& folder) {
  const Outcome<std::string> text = read_text(folder + "/" + backup_record_name, 64);
  if (!text) return std::nullopt;
  const Result<UnixMillis> time = from_rfc3339(trim(*text));
  return time ? std::optional(*time) : std::nullopt;
}

static Outcome<FolderFacts> check_copy(const std::string& folder, const order::Charter& charter) {
  {
    DAYMARK_TRY(
        store::Database database,
        store::Database::open(folder + "/" + database_name, {.mode = store::OpenMode::existing}));
    DAYMARK_CHECK(database.check());
  }
  DAYMARK_TRY(tlog::TiledStore log, open_copied_log(folder + "/log", charter));
  PosixCalls calls;
  DAYMARK_TRY(const auto archive, open_leaf_archive(calls, folder + "/batches"));
  DAYMARK_TRY(const auto records, open_sqlite_records(folder + "/" + database_name, archive.get()));
  DAYMARK_TRY(const tlog::Checkpoint head,
              about(tlog::parse_checkpoint(log.settled_text()), folder + "/log"));
  FolderFacts out{0, log.tree().size().value, std::string(head.origin)};
  DAYMARK_TRY(const std::string cosigned, records->cosigned_head(out.log));
  if (!cosigned.empty()) DAYMARK_CHECK(log.check_head(cosigned));
  DAYMARK_TRY(const auto orders, records->orders());
  out.orders = orders.size();
  Publisher without_log({}, *records);
  SystemClock unused;
  OrderDesk desk(*records, *archive, without_log, unused,
                 {charter.encoded.begin(), charter.encoded.end()});
  DAYMARK_CHECK(desk.load());
  for (const CharterLink* const link : desk.charters().links())
    out.charters.push_back(link->charter.encoded);
  return out;
}

/// Opening a log writes its newest tiles again from the journal, which hides damage to them.
static Outcome<void> compare_tiles(const fs::path& tiles, const fs::path& rewritten) {
  std::error_code none;
  for (const fs::directory_entry& file : fs::recursive_directory_iterator(tiles, none)) {
    const fs::path copy = rewritten / file.path().lexically_relative(tiles);
    if (!file.is_regular_file(none) || !fs::exists(copy, none)) continue;
    DAYMARK_TRY(const std::vector<Byte> found, read_file(file.path()));
    DAYMARK_TRY(const std::vector<Byte> right, read_file(copy));
    if (found != right) return refuse(errc::log_corrupt, file.path(), "the tile is damaged");
  }
  return {};
}

/// Opening a store upgrades and repairs it, so a temporary copy is opened.
Outcome<FolderFacts> check_folder(const std::string& folder, const order::Charter& charter) {
  DAYMARK_CHECK(check_folder_usable(folder));
  const net::Descriptor lock(::open((folder + "/batches/lock").c_str(), O_RDONLY | O_CLOEXEC));
  if (lock.is_open() && ::flock(lock.get(), LOCK_SH | LOCK_NB) != 0) {
    return refuse(errc::folder_locked, folder);
  }
  std::error_code failed;
  std::string scratch = fs::temp_directory_path(failed) / "daymark-check-XXXXXX";
  if (::mkdtemp(scratch.data()) == nullptr) return refuse(errc::file_not_written, scratch);
  const auto check = [&]() -> Outcome<FolderFacts> {
    DAYMARK_CHECK(copy_folder(folder, scratch));
    for (const fs::directory_entry& file : fs::recursive_directory_iterator(scratch, failed))
      fs::permissions(file, fs::perms::owner_write, fs::perm_options::add, failed);
    DAYMARK_TRY(FolderFacts facts, check_copy(scratch, charter));
    DAYMARK_CHECK(compare_tiles(folder + "/log/tile", scratch + "/log/tile"));
    return facts;
  };
  Outcome<FolderFacts> out = check();
  fs::remove_all(scratch, failed);
  if (!out && out.error().subject.starts_with(scratch)) {
    out.error().subject.replace(0, scratch.size(), folder);
  }
  return out;
}

}  // namespace daymark::authority
