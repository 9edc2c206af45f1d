// The result of one PostgreSQL statement.
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>

#include "daymark/store/columns.h"

struct pg_result;

namespace daymark::store {

/// One row; it and its views live as long as their PostgresRows.
class PostgresRow final : public Columns {
 public:
  PostgresRow(const pg_result* result, int row) : result_(result), row_(row) {}

  [[nodiscard]] bool is_null(int column) const override;
  /// Of a column of type bigint, integer or boolean.
  [[nodiscard]] Result<std::int64_t> integer(int column) const override;
  /// Reads a column of type text or bytea. User input may contain bytes that text cannot store.
  [[nodiscard]] Result<std::string_view> text(int column) const override;
  [[nodiscard]] Result<ByteView> bytes(int column) const override;

 private:
  [[nodiscard]] ByteView content(int column) const;

  const pg_result* result_;
  int row_;
};

/// The rows of one statement.
class PostgresRows {
 public:
  /// Takes over a result of libpq.
  explicit PostgresRows(pg_result* result) : result_(result) {}

  [[nodiscard]] std::size_t size() const;

  [[nodiscard]] bool empty() const { return size() == 0; }

  /// `row` is below size().
  [[nodiscard]] PostgresRow operator[](std::size_t row) const {
    return {result_.get(), static_cast<int>(row)};
  }

 private:
  struct Clear {
    void operator()(pg_result* result) const;
  };

  std::unique_ptr<pg_result, Clear> result_;
};

}  // namespace daymark::store
