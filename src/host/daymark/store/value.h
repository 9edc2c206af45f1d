// The parameters of a statement, for both SQLite and PostgreSQL.
#pragma once

#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "daymark/base/bytes.h"

namespace daymark::store {

/// A parameter of a statement; views must live until the call returns. Implicit, so that lists of
/// values read like lists.
class Value {
 public:
  struct Null {};

  struct OutOfRange {};

  using Content = std::variant<Null, OutOfRange, std::int64_t, std::string_view, ByteView>;

  Value(std::nullptr_t /*null*/) {}  // NOLINT(google-explicit-constructor)

  Value(std::string_view text) : content_(text) {}  // NOLINT(google-explicit-constructor)

  Value(const std::string& text) : content_(std::string_view(text)) {}  // NOLINT(*-constructor)

  Value(const char* text) : content_(std::string_view(text)) {}  // NOLINT(*-constructor)

  Value(ByteView bytes) : content_(bytes) {}  // NOLINT(google-explicit-constructor)

  /// Numbers beyond the databases' signed 64 bits are refused when bound (errc::store_range).
  template <std::integral Number>
  Value(Number number) {  // NOLINT(google-explicit-constructor)
    if constexpr (std::same_as<Number, bool>) {
      content_ = std::int64_t{number ? 1 : 0};
    } else if (std::in_range<std::int64_t>(number)) {
      content_ = static_cast<std::int64_t>(number);
    } else {
      content_ = OutOfRange{};
    }
  }

  [[nodiscard]] const Content& content() const { return content_; }

 private:
  Content content_;
};

}  // namespace daymark::store
