// A store as a move sees it: its source or its destination.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <string>

#include "daymark/authority/licences/leaf_archive.h"
#include "daymark/authority/licences/shared_requests.h"
#include "daymark/authority/storage/residence.h"
#include "daymark/store/columns.h"
#include "daymark/store/postgres_url.h"
#include "daymark/store/value.h"
#include "daymark/tlog/log_disk.h"

namespace daymark::authority {

/// Not thread-safe. Errors: errc::store_*, errc::file_*.
class MoveEnd {
 public:
  using TakeRequest = std::function<Outcome<void>(const SlotRequest& request)>;

  virtual ~MoveEnd() = default;

  [[nodiscard]] virtual std::string name() const = 0;
  [[nodiscard]] virtual Outcome<StoreState> state() = 0;
  /// Durable when it returns, and all that was written before.
  [[nodiscard]] virtual Outcome<void> set_state(const StoreState& state) = 0;
  /// From its return until the end of this object nobody else writes.
  [[nodiscard]] virtual Outcome<void> exclude_writers() = 0;
  /// Removes what an earlier fleet or move left.
  [[nodiscard]] virtual Outcome<void> clear() = 0;
  /// Before all that follows; after `clear` in a destination.
  [[nodiscard]] virtual Outcome<void> open() = 0;

  /// A query of the records, of any length.
  [[nodiscard]] virtual Outcome<void> each_row(std::string_view sql,
                                               std::initializer_list<store::Value> values,
                                               const store::TakeRow& take) = 0;
  /// Rows and requests may wait for `flush`.
  [[nodiscard]] virtual Outcome<void> put_row(std::string_view sql,
                                              std::span<const store::Value> values) = 0;
  /// The newest request of each chip.
  [[nodiscard]] virtual Outcome<void> each_request(const TakeRequest& take) = 0;
  [[nodiscard]] virtual Outcome<void> put_requests(std::span<const SlotRequest> requests) = 0;
  [[nodiscard]] virtual Outcome<void> flush() = 0;

  /// As Grants::print writes them.
  [[nodiscard]] virtual Outcome<std::string> grants() = 0;
  [[nodiscard]] virtual Outcome<void> put_grants(const std::string& document) = 0;

  [[nodiscard]] virtual LeafArchive& leaves() = 0;
  [[nodiscard]] virtual tlog::LogDisk& log() = 0;
};

[[nodiscard]] std::unique_ptr<MoveEnd> folder_end(std::string folder);
[[nodiscard]] Outcome<std::unique_ptr<MoveEnd>> postgres_end(const store::PostgresUrl& url);

}  // namespace daymark::authority
