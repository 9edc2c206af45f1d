// Reads a response to POST /usage/summaries (docs/spec/statements.md). Nothing in it is verified.
#pragma once

#include <optional>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"

namespace daymark::billing {

/// Contains views into the response.
struct SummaryPage {
  struct Gpu {
    ByteView member;
    std::vector<ByteView> uploads;
  };

  std::vector<Gpu> gpus;
  std::optional<std::uint64_t> next;  ///< The value of `after` for the next page, if there is one.
};

/// Errors: errc::cbor_*.
[[nodiscard]] Result<SummaryPage> parse_summary_page(ByteView page);

}  // namespace daymark::billing
