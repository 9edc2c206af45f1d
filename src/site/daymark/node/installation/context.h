// client/context.json: what commands need to know of an installation, so that nobody has to type
// it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::installation {

struct ContextChip {
  std::string name;
  std::string id;        ///< 32 hexadecimal digits
  std::string governor;  ///< its socket
  bool pending = false;  ///< whether it waits for the signatures of its parties; not kept
};

struct Context {
  std::string authority;  ///< URL
  std::string credential;
  std::string charter;      ///< file
  std::string fingerprint;  ///< of the charter
  bool trial = false;       ///< whether the charter is one (docs/spec/charter.md)
  std::vector<ContextChip> chips;
  /// Of the authority; empty: plain HTTP.
  std::string tls_pin = {};  // NOLINT(readability-redundant-member-init)
};

[[nodiscard]] std::string print_context(const Context& context);
/// Errors: errc::json_malformed.
[[nodiscard]] Result<Context> parse_context(std::string_view json);

/// The chips that somebody means: by name, by id, or by the beginning of an id, at least four
/// digits. Several where that is not unique.
[[nodiscard]] std::vector<ContextChip> chips_named(const Context& context, std::string_view text);

}  // namespace daymark::installation
