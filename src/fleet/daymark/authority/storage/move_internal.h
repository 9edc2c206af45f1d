// The source and the destination of a move, and the copy between them.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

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
  /// When it returns, the state and all earlier writes are durable.
  [[nodiscard]] virtual Outcome<void> set_state(const StoreState& state) = 0;
  /// From its return until the end of this object nobody else writes.
  [[nodiscard]] virtual Outcome<void> exclude_writers() = 0;
  /// Removes what an earlier fleet or move left.
  [[nodiscard]] virtual Outcome<void> clear() = 0;
  /// Call this before the functions below, and in a destination after `clear`.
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

/// Copies all that a store contains, in two passes. Both ends must be open, and outlive the copy.
/// Errors: theirs.
class StoreCopy {
 public:
  StoreCopy(MoveEnd& from, MoveEnd& to) : from_(from), to_(to) {}

  /// What never changes, and is most of the bytes: public orders, leaves, full tiles. The source
  /// may be written meanwhile.
  [[nodiscard]] Outcome<void> copy_settled();

  /// All else, while nobody writes the source. Errors: also errc::store_corrupt where a table has
  /// another number of rows afterwards.
  [[nodiscard]] Outcome<void> copy_rest();

 private:
  /// Numbers of orders: the first is not in the range, the second is.
  using Numbers = std::pair<std::int64_t, std::int64_t>;

  [[nodiscard]] Outcome<void> copy_public_orders();
  [[nodiscard]] Outcome<void> copy_tables();
  [[nodiscard]] Outcome<void> copy_batches();
  [[nodiscard]] Outcome<void> copy_batch(const Digest& root);
  [[nodiscard]] Outcome<void> copy_requests();
  [[nodiscard]] Outcome<void> copy_full_tiles();
  [[nodiscard]] Outcome<void> copy_log();
  [[nodiscard]] Outcome<void> copy_partial_tiles();
  [[nodiscard]] Outcome<void> copy_log_file(const std::string& name);

  MoveEnd& from_;
  MoveEnd& to_;
  std::vector<Numbers> orders_left_;
  TreeSize tiles_copied_;  ///< the full tiles of a log of this size have arrived
};

/// Rows of one of the records' tables.
[[nodiscard]] Outcome<std::uint64_t> count_rows(MoveEnd& end, std::string_view table);

}  // namespace daymark::authority
