// Compares a record of outbound traffic with a list of allowed destinations.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/error_table.h"
#include "daymark/egress/allow_list.h"
#include "daymark/egress/record.h"

namespace daymark::egress {

enum class DestinationResult : std::uint8_t {
  declared,    ///< All traffic matches the list. The blind spots in Record::unseen still apply.
  undeclared,  ///< At least one flow matches no entry, whether or not the record is complete.
  undecided,   ///< All listed flows match, but the record is incomplete.
};

struct DestinationCheck {
  DestinationResult result = DestinationResult::undecided;
  Errc reason{};                     ///< The result as a sentence.
  std::vector<Flow> undeclared;      ///< In the record's order, largest first.
  std::vector<Errc> incomplete;      ///< Why traffic may be missing from the record's flows.
  std::vector<std::string> allowed;  ///< The list's entries, without which the result means little.
};

/// The result is self-reported by the host, like the record. It covers only the record's periods,
/// and only Record::group if that is set.
[[nodiscard]] DestinationCheck check_destinations(const Record& record, const AllowList& list);

/// Both forms list every undeclared flow. `record` must be the one that was checked.
[[nodiscard]] std::string to_json(const DestinationCheck& check, Language language);
[[nodiscard]] std::string to_text(const DestinationCheck& check, const Record& record,
                                  Language language);

}  // namespace daymark::egress
