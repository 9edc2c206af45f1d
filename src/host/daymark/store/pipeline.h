// PostgreSQL statements that are sent together and run as one transaction.
#pragma once

#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/store/value.h"

namespace daymark::store {

/// Keeps copies of all that it is given. Not thread-safe.
class Pipeline {
 public:
  /// A parameter in PostgreSQL's binary form.
  struct Parameter {
    unsigned type = 0;
    std::optional<std::string> content;  ///< none: null
  };

  struct Statement {
    std::string sql;
    std::vector<Parameter> parameters;
  };

  /// Parameters are $1, $2…; numbers are sent as bigint. Statements are prepared once and kept by
  /// their text, so texts are constants of the program, never made from input.
  Pipeline& add(std::string_view sql, std::initializer_list<Value> values = {}) {
    return add_with(sql, {values.begin(), values.size()});
  }

  /// Like add(), for a list of values that is built at run time.
  Pipeline& add_with(std::string_view sql, std::span<const Value> values);

  /// Adds all statements of another pipeline.
  Pipeline& append(Pipeline other);

  [[nodiscard]] std::span<const Statement> statements() const { return statements_; }

  /// Bytes of all parameters.
  [[nodiscard]] std::size_t bytes() const { return bytes_; }

  /// Whether a number exceeded 63 bits. Such a pipeline is refused.
  [[nodiscard]] bool is_out_of_range() const { return out_of_range_; }

 private:
  std::vector<Statement> statements_;
  std::size_t bytes_ = 0;
  bool out_of_range_ = false;
};

/// A parameter of type bigint[] or bytea[], so that one statement can insert many rows with unnest.
class ArrayParameter {
 public:
  enum class Element { bigint, bytea };

  explicit ArrayParameter(Element element);

  void add(std::int64_t number);
  void add(ByteView bytes);

  /// Lives until the next add.
  [[nodiscard]] Value value() const { return ByteView(encoded_); }

 private:
  std::vector<Byte> encoded_;
  std::uint32_t size_ = 0;
};

}  // namespace daymark::store
