// A PostgreSQL URL, with a printable name that omits its password.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "daymark/base/failure.h"

namespace daymark::store {

/// A connection URI of libpq: postgres://user@host1,host2:5433/database?sslmode=verify-full
class PostgresUrl {
 public:
  /// Whether the text begins with a PostgreSQL URL scheme.
  [[nodiscard]] static bool is_meant(std::string_view text);

  /// Errors, none of which repeats the text: errc::store_url, errc::store_library.
  [[nodiscard]] static Outcome<PostgresUrl> parse(std::string text);

  /// Only the hosts, ports and database, for messages and files.
  [[nodiscard]] const std::string& name() const { return name_; }

  /// The full URL, which may contain a password. Pass it only to libpq.
  [[nodiscard]] const std::string& secret_text() const { return text_; }

 private:
  PostgresUrl(std::string text, std::string name)
      : text_(std::move(text)), name_(std::move(name)) {}

  std::string text_;
  std::string name_;
};

}  // namespace daymark::store
