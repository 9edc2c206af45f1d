// Rebuilds the newest history of a log from what its witnesses and mirrors have cosigned.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/net/log_client.h"
#include "daymark/order/charter.h"
#include "daymark/tlog/tiled_store.h"

namespace daymark::authority {

using LogEntries = std::vector<std::vector<Byte>>;

/// A place from which a lost part of the log can be fetched. Nothing that it returns is trusted.
class LogSource {
 public:
  virtual ~LogSource() = default;

  /// The newest checkpoint that this witness or mirror cosigned, or "" if it has none.
  [[nodiscard]] virtual Outcome<std::string> newest() = 0;

  /// The first checkpoint with at least `size` entries that it cosigned. A source that keeps no
  /// history returns its newest.
  [[nodiscard]] virtual Outcome<std::string> first_from(TreeSize size) = 0;

  /// Fails if the source does not store all of these entries.
  [[nodiscard]] virtual Outcome<LogEntries> entries(net::EntryRange range) = 0;
};

/// Opens a witness or mirror by its URL or its state directory, for the log with this origin.
using OpenLogSource =
    std::function<std::unique_ptr<LogSource>(const std::string& location, const std::string& vkey)>;

/// The OpenLogSource for real servers and directories. It never writes to a directory.
[[nodiscard]] std::unique_ptr<LogSource> open_log_source(const std::string& location,
                                                         const std::string& vkey);

/// Opens the log in `directory` without modifying it, even if it is known to be behind. Errors:
/// those of TiledStore::open.
[[nodiscard]] Outcome<tlog::TiledStore> read_log(const std::string& directory,
                                                 const std::string& vkey);

/// Errors: those of TiledStore::entry.
[[nodiscard]] Outcome<LogEntries> read_entries(const tlog::TiledStore& log, net::EntryRange range);

/// A witness or mirror of the local installation. It is read from its directory, so it does not
/// have to be running.
struct LocalCosigner {
  crypto::PublicKey key;
  std::string directory;
};

/// The witnesses and mirrors of one log, and the newest checkpoint of each. Not thread-safe.
class Cosigners {
 public:
  struct Cosigner {
    std::string location;  ///< A URL or a directory.
    bool is_local = false;
    std::unique_ptr<LogSource> source;
    std::optional<Failure> failure;  ///< Why it gave no valid response.
    std::string checkpoint;          ///< Signed by the log, or empty if it has none.
    tlog::TreeHead head;
  };

  Cosigners(std::string vkey, std::vector<LocalCosigner> local, OpenLogSource open)
      : vkey_(std::move(vkey)), local_(std::move(local)), open_(std::move(open)) {}

  /// Queries those of a charter that are not known yet. Returns true if there were any.
  bool add(const order::Charter& charter);
  /// Queries one more source. Errors: its Cosigner::failure.
  [[nodiscard]] Outcome<void> add(const std::string& location);

  /// The locations of a charter's witnesses and mirrors that gave no valid response.
  [[nodiscard]] std::vector<std::string> silent(const order::Charter& charter) const;

  /// True if the silent witnesses could have published an entry that no other one knows of. Local
  /// ones do not count, because their state is lost for good.
  [[nodiscard]] bool silent_quorum(const order::Charter& charter) const;

  /// The first checkpoint with at least `size` entries that any of them cosigned, with all of its
  /// valid cosignatures by this charter's witnesses and mirrors. Empty if there is none.
  [[nodiscard]] std::string first_from(TreeSize size, const order::Charter& charter);

  /// Errors: those of verify_log_signature.
  [[nodiscard]] Outcome<tlog::TreeHead> head_of(std::string_view checkpoint) const;

  [[nodiscard]] const std::map<std::string, Cosigner>& all() const { return by_location_; }

 private:
  [[nodiscard]] std::string location_of(const tlog::Policy& policy, std::size_t member) const;

  std::string vkey_;
  std::vector<LocalCosigner> local_;
  OpenLogSource open_;
  std::map<std::string, Cosigner> by_location_;
};

/// Writes a new copy of the log. It accepts only entries that lead to a head that the log signed.
/// Not thread-safe.
class LogRecovery {
 public:
  /// `log` is empty. `copies` are the authority's own, such as the one in the backup.
  LogRecovery(tlog::TiledStore log, std::vector<tlog::TiledStore> copies, Cosigners& cosigners)
      : log_(std::move(log)), copies_(std::move(copies)), cosigners_(cosigners) {}

  /// Adds a checkpoint that the new log must contain; `holder` names where it was found. Errors:
  /// those of Cosigners::head_of.
  [[nodiscard]] Outcome<void> require(const std::string& holder, const std::string& checkpoint);

  /// Extends the log to every known checkpoint whose entries some source has. Errors: the disk's.
  [[nodiscard]] Outcome<void> extend();

  /// Errors: errc::log_behind if a required or cosigned checkpoint is longer than the log,
  /// errc::log_forked if one conflicts with it.
  [[nodiscard]] Outcome<void> check_complete() const;

  /// Appends what the authority's own copies have signed beyond the cosigned log. Returns false if
  /// a copy conflicts with the log; that copy is left out. Errors: the disk's.
  [[nodiscard]] Outcome<bool> keep_uncosigned();

  [[nodiscard]] tlog::TiledStore& log() { return log_; }

 private:
  struct Head {
    std::string holder;
    std::string checkpoint;
    tlog::TreeHead head;
  };

  [[nodiscard]] std::vector<Head> heads() const;
  [[nodiscard]] Outcome<void> extend_to(const Head& target);
  [[nodiscard]] Outcome<bool> copy_from(const tlog::TiledStore& copy, const Head& target);
  [[nodiscard]] Outcome<bool> fetch_from(LogSource& source, const Head& target);
  [[nodiscard]] Outcome<void> append(const LogEntries& entries);

  tlog::TiledStore log_;
  std::vector<tlog::TiledStore> copies_;
  Cosigners& cosigners_;
  std::vector<Head> required_;
};

}  // namespace daymark::authority
