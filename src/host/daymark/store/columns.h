// The interface to a row of a query result, for both SQLite and PostgreSQL.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/store/errors.h"

namespace daymark::store {

/// The columns of one row. A null or a column of the wrong type gives errc::store_type, because a
/// database is untrusted input.
class Columns {
 public:
  virtual ~Columns() = default;

  [[nodiscard]] virtual bool is_null(int column) const = 0;
  [[nodiscard]] virtual Result<std::int64_t> integer(int column) const = 0;
  [[nodiscard]] virtual Result<std::string_view> text(int column) const = 0;
  [[nodiscard]] virtual Result<ByteView> bytes(int column) const = 0;

  /// Errors: errc::store_type also for a negative number.
  [[nodiscard]] Result<std::uint64_t> unsigned_integer(int column) const {
    DAYMARK_TRY(const std::int64_t number, integer(column));
    if (number < 0) return wrong_type(column);
    return static_cast<std::uint64_t>(number);
  }

  /// Exactly N bytes.
  template <std::size_t N>
  [[nodiscard]] Result<ByteArray<N>> array(int column) const {
    DAYMARK_TRY(const ByteView found, bytes(column));
    if (found.size() != N) return wrong_type(column);
    return array_of<N>(found);
  }

 protected:
  [[nodiscard]] static std::unexpected<Error> wrong_type(int column) {
    return fail(errc::store_type, field::store_column, static_cast<std::uint32_t>(column));
  }
};

/// Takes one row of a query; an error ends the query.
using TakeRow = std::function<Outcome<void>(const Columns& row)>;

}  // namespace daymark::store
