// Stores an authority's grants in its directory, and reloads them for the server when they change.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "daymark/authority/protocol/grants.h"
#include "daymark/base/mutex.h"

namespace daymark::authority {

/// DIR/grants/grants.json, of mode 0600. Several processes may change it at once: each takes the
/// folder's lock.
class GrantFolder {
 public:
  /// `authority_folder` is the one of `daymark service authority --data-dir`.
  explicit GrantFolder(const std::string& authority_folder)
      : folder_(authority_folder + "/grants") {}

  [[nodiscard]] std::string file() const { return folder_ + "/grants.json"; }

  /// The result is empty if no credential has been granted yet. Errors: errc::secret_exposed if
  /// others may read the file; those of Grants::parse and read_secret.
  [[nodiscard]] Outcome<Grants> read() const;

  /// Adds a grant. Errors: errc::folder_locked where another process keeps the lock for seconds,
  /// those of read, write_file and check_folder_usable.
  [[nodiscard]] Outcome<void> grant(const Grant& grant) const;
  /// Errors: as above, errc::authority_grant_unknown.
  [[nodiscard]] Outcome<void> revoke(const std::string& id) const;
  /// Spends the grant `id` and adds `next`, atomically. Errors: those of grant and revoke.
  [[nodiscard]] Outcome<void> exchange(const std::string& id, const Grant& next) const;

 private:
  std::string folder_;
};

/// Reads the file again when it has changed, so a grant or revocation applies from the next request
/// on, without a restart.
class WatchedGrants final : public GrantSource {
 public:
  explicit WatchedGrants(GrantFolder folder) : folder_(std::move(folder)) {}

  /// Errors: those of GrantFolder::read. All callers are then refused.
  [[nodiscard]] Outcome<std::shared_ptr<const Grants>> current() override;

  /// Errors: those of GrantFolder::exchange.
  [[nodiscard]] Outcome<void> exchange(const std::string& id, const Grant& next) override {
    return folder_.exchange(id, next);
  }

  [[nodiscard]] Outcome<void> add(const Grant& grant) override { return folder_.grant(grant); }

  [[nodiscard]] Outcome<void> remove(const std::string& id) override { return folder_.revoke(id); }

 private:
  /// What changes when the file is replaced.
  struct Stamp {
    std::uint64_t inode = 0;
    std::int64_t size = 0;
    std::int64_t changed_ns = 0;
    unsigned mode = 0;
    friend bool operator==(const Stamp&, const Stamp&) = default;
  };

  [[nodiscard]] Stamp stamp() const;

  GrantFolder folder_;
  Mutex mutex_;
  std::optional<Stamp> seen_ DAYMARK_GUARDED_BY(mutex_);
  std::shared_ptr<const Grants> grants_ DAYMARK_GUARDED_BY(mutex_);
};

/// The credential in a file of mode 0600. Errors: those of read_secret,
/// errc::authority_credential_malformed.
[[nodiscard]] Outcome<std::string> read_credential(const std::string& path);

}  // namespace daymark::authority
