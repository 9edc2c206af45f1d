// Converts the options of `daymark order draft` to an unsigned order.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/authority_access.h"

#include "daymark/authority/client/drafting.h"

namespace daymark::cli {

struct DraftOptions {
  std::string kind;
  AuthorityAccess authority;
  std::string charter;  ///< A charter file, to draft without the authority.
  std::vector<std::string> chips;
  std::string reason;
  std::string lasting;
  std::string confirms;
  bool ends_denials = false;
  std::string expires;
  std::string not_before;
  std::string programs;
  std::string new_charter;
  std::string new_owner_key;
  std::string out;
  bool propose = false;
  bool ends_fence = false;
  std::vector<std::string> keys;  ///< The keys that sign a proposal.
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

using DraftOrder = std::function<Outcome<order::OrderFile>(const client::OrderRequest& request)>;

/// Reads the files that the options name, and passes the request to `draft`. Errors:
/// errc::usage_wrong naming the option, those of reading files and of `draft`.
[[nodiscard]] Outcome<order::OrderFile> draft_from(const DraftOptions& options,
                                                   const DraftOrder& draft);

}  // namespace daymark::cli
