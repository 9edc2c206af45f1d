// Converts the options of `daymark order draft` to an unsigned order.
#pragma once

#include <string>
#include <vector>

#include "common/authority_access.h"

#include "daymark/base/failure.h"
#include "daymark/base/time.h"
#include "daymark/order/order_file.h"

namespace daymark::cli {

struct DraftOptions {
  std::string kind;
  AuthorityAccess authority;
  std::vector<std::string> chips;
  std::string reason;
  std::string lasting;
  std::string confirms;
  std::string expires = "2h";
  std::string not_before;
  std::string programs;
  std::string new_charter;
  std::string new_owner_key;
  std::string out;
  std::string until;
  std::string image;   ///< The governor's image file.
  std::string digest;  ///< Its SHA-256, instead of the file.
  std::uint64_t version = 0;
  std::string commit;
  std::vector<std::string> attestations;
  // For licences: a terms file, or the two limits below together with `lasting`.
  std::string terms;
  std::uint32_t cluster = 1;
  std::uint64_t allowance = 1'000'000'000'000'000;
};

/// Errors: errc::usage_wrong naming the option, those of reading files and of client::draft_order.
[[nodiscard]] Outcome<order::OrderFile> draft_from(const DraftOptions& options, Clock& clock);

}  // namespace daymark::cli
