// Copies all that a store holds, in two passes.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "daymark/authority/storage/move_end_internal.h"

namespace daymark::authority {

/// Both ends are open, and outlive the copy. Errors: theirs.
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
