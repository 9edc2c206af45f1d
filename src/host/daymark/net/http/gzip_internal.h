// Decompresses HTTP responses.
#pragma once

#include <string>
#include <string_view>

#include "daymark/base/result.h"

namespace daymark::net::internal {

/// Decompresses one gzip member (RFC 1952) with no trailing data. Errors: errc::net_http_malformed,
/// errc::net_answer_too_large beyond `size_max` bytes.
[[nodiscard]] Result<std::string> gunzip(std::string_view packed, std::size_t size_max);

}  // namespace daymark::net::internal
