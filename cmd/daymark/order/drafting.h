// From the words of the command line to an unsigned order.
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
  std::string image;   ///< file of a governor's image, or
  std::string digest;  ///< its SHA-256
  std::uint64_t version = 0;
  std::string commit;
  std::vector<std::string> attestations;
  // Of licences (order.cc): a file of terms, or these two and `lasting`.
  std::string terms;
  std::uint32_t cluster = 1;
  std::uint64_t allowance = 1'000'000'000'000'000;
};

/// An order that signers and chips would take. It is issued later than any that the authority
/// knows: of its kind the latest counts. Positions are those that the authority tells, a record.
/// Errors: errc::usage_wrong naming the option, those of the client, of draft_order and of
/// check_order.
[[nodiscard]] Outcome<order::OrderFile> draft_from(const DraftOptions& options, Clock& clock);

}  // namespace daymark::cli
