#include <chrono>
#include <filesystem>
#include <optional>
#include <thread>

#include "daymark/authority/access/grant_folder.h"
#include "daymark/authority/licences/leaf_folder_internal.h"
#include "daymark/authority/licences/renewal_desk.h"
#include "daymark/authority/storage/move_internal.h"
#include "daymark/authority/storage/sqlite_records.h"
#include "daymark/base/file.h"
#include "daymark/cbor/cose.h"
#include "daymark/store/sqlite.h"
#include "daymark/tlog/errors.h"

namespace daymark::authority {

namespace {

/// The log is renamed to this while the directory is not the active store, so that releases that
/// know nothing of moves refuse the directory too (errc::log_missing).
constexpr const char* log_away = "log.away";

/// An authority unlocks once its requests have ended, and these may be waiting for witnesses.
Outcome<tlog::FolderLock> wait_for_lock(const std::string& folder) {
  constexpr int attempts = 1000;
  for (int i = 1;; ++i) {
    Outcome<tlog::FolderLock> lock = tlog::FolderLock::take(folder);
    if (lock || lock.error().error.code != errc::folder_locked) return lock;
    if (i == attempts) {
      return refuse(errc::folder_locked, folder,
                    "stop or upgrade the authority that is using this directory");
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(30));
  }
}

/// None where the request is not its chip's newest.
std::optional<SlotRequest> as_newest(ByteView message, const ChipIndex& chips) {
  const Result<cbor::Sign1> parsed = cbor::parse_sign1(message);
  if (!parsed) return std::nullopt;
  const Result<order::RenewalRequest> request = order::parse_request(parsed->payload);
  const auto slot = request ? chips.slot_of(parsed->key, request->chip) : std::nullopt;
  if (!slot || chips.at(*slot)->newest.hash != order::request_hash(message)) return std::nullopt;
  return SlotRequest{*slot, chips.at(*slot)->newest, message};
}

class FolderEnd final : public MoveEnd {
 public:
  explicit FolderEnd(std::string folder) : folder_(std::move(folder)) {}

  [[nodiscard]] std::string name() const override {
    std::error_code unknown;
    return std::filesystem::absolute(folder_, unknown).lexically_normal().string();
  }

  Outcome<StoreState> state() override { return folder_state(folder_); }

  Outcome<void> set_state(const StoreState& state) override {
    if (state.residence == Residence::arriving) {
      DAYMARK_TRY(const StoreState before, folder_state(folder_));
      has_remains_ = before.residence != Residence::vacant;
    }
    if (state.residence == Residence::home) DAYMARK_CHECK(rename(log_away, "log"));
    DAYMARK_CHECK(write_folder_state(folder_, state));
    return state.residence == Residence::left ? rename("log", log_away) : Outcome<void>{};
  }

  Outcome<void> exclude_writers() override {
    for (const std::string& held : {moving_lock_folder(folder_), path("batches"), path("grants")}) {
      DAYMARK_TRY(tlog::FolderLock lock, wait_for_lock(held));
      locks_.push_back(std::move(lock));
    }
    return {};
  }

  Outcome<void> clear() override {
    if (!has_remains_) return {};
    tlog::FolderDisk disk(folder_);
    for (const char* const name :
         {"authority.db", "authority.db-wal", "authority.db-shm", "requests", "log", log_away})
      DAYMARK_CHECK(disk.remove(name));
    DAYMARK_TRY(const std::vector<std::string> batches, disk.list("batches"));
    for (const std::string& name : batches) {
      if (name != "lock") DAYMARK_CHECK(disk.remove("batches/" + name));
    }
    return disk.sync();
  }

  Outcome<void> open() override {
    DAYMARK_TRY(const StoreState now, state());
    const bool is_home = now.residence == Residence::home;
    log_.emplace(path(is_home ? "log" : log_away));
    leaves_ = view_leaf_archive(calls_, path("batches"));
    DAYMARK_TRY(records_, open_sqlite_records(path("authority.db"), leaves_.get()));
    DAYMARK_TRY(database_, store::Database::open(path("authority.db")));
    return {};
  }

  Outcome<void> each_row(std::string_view sql, std::initializer_list<store::Value> values,
                         const store::TakeRow& take) override {
    return database_->each(sql, values, take);
  }

  Outcome<void> put_row(std::string_view sql, std::span<const store::Value> values) override {
    constexpr std::uint64_t rows_at_once = 50'000;
    if (!work_) {
      DAYMARK_TRY(store::Transaction begun, database_->begin());
      work_.emplace(std::move(begun));
    }
    DAYMARK_CHECK(database_->run_with(sql, values));
    return ++rows_ % rows_at_once == 0 ? flush() : Outcome<void>{};
  }

  Outcome<void> flush() override {
    Outcome<void> done = work_ ? work_->commit() : Outcome<void>{};
    work_.reset();
    return done;
  }

  /// A desk says which request of a chip is the newest, as it does at an authority's start.
  Outcome<void> each_request(const TakeRequest& take) override {
    DAYMARK_TRY(const auto desk,
                RenewalDesk::open({records_.get(), std::make_unique<tlog::FolderDisk>(folder_),
                                   lanes::library_verifier()}));
    Outcome<void> out;
    RequestBook book(std::make_unique<tlog::FolderDisk>(folder_));
    DAYMARK_CHECK(book.open([&](ByteView message) {
      const std::optional<SlotRequest> newest = as_newest(message, desk->chips());
      if (out && newest) out = take(*newest);
    }));
    return out;
  }

  Outcome<void> put_requests(std::span<const SlotRequest> requests) override {
    if (!book_) {
      book_.emplace(std::make_unique<tlog::FolderDisk>(folder_));
      DAYMARK_CHECK(book_->open([](ByteView) {}));
    }
    std::vector<ByteView> messages;
    for (const SlotRequest& request : requests)
      messages.push_back(request.message);
    return book_->add(messages);
  }

  Outcome<std::string> grants() override {
    DAYMARK_TRY(const Grants grants, GrantFolder(folder_).read());
    return grants.print();
  }

  Outcome<void> put_grants(const std::string& document) override {
    return write_text(GrantFolder(folder_).file(), document, FileMode::secret);
  }

  LeafArchive& leaves() override { return *leaves_; }

  tlog::LogDisk& log() override { return *log_; }

 private:
  [[nodiscard]] std::string path(const std::string& name) const { return folder_ + "/" + name; }

  /// Does nothing if the rename was already done.
  Outcome<void> rename(const std::string& from, const std::string& to) {
    FileKind kind{};
    if (calls_.kind_of(path(from), kind) != 0) return {};
    // All that a refused start has left there is a lock.
    if (calls_.kind_of(path(to), kind) == 0) (void)calls_.unlink(path(to) + "/lock");
    if (calls_.rename(path(from), path(to)) != 0) return on_disk::not_written(path(to));
    return sync_folder(calls_, folder_);
  }

  std::string folder_;
  bool has_remains_ = false;
  std::vector<tlog::FolderLock> locks_;
  PosixCalls calls_;
  std::optional<tlog::FolderDisk> log_;
  std::unique_ptr<LeafArchive> leaves_;
  std::unique_ptr<Records> records_;
  std::optional<store::Database> database_;
  std::optional<store::Transaction> work_;
  std::uint64_t rows_ = 0;
  std::optional<RequestBook> book_;
};

}  // namespace

std::unique_ptr<MoveEnd> folder_end(std::string folder) {
  return std::make_unique<FolderEnd>(std::move(folder));
}

}  // namespace daymark::authority
