// Orders that refer to an earlier entry of the log have no effect if that reference is wrong.
#pragma once

#include <optional>
#include <string>

#include "daymark/authority/charter_chain.h"
#include "daymark/authority/order_check.h"

namespace daymark::authority::forecast {

struct AppealedSuspension {
  std::unique_ptr<ParsedFile> suspension;
  UnixMillis appealed_at;
};

// Errors: those of the records and the parsers.

/// Returns nothing if the appeal is unknown.
[[nodiscard]] Outcome<std::optional<AppealedSuspension>> find_appealed(Records& records,
                                                                       ByteView appeal);

/// Whether the hash is that of a suspension, a policy or a finding.
[[nodiscard]] Outcome<bool> is_known_restriction(Records& records, ByteView hash);

/// Why no GPU would act on this confirmation if it were logged now, or on the list of restrictions
/// that this amendment ends. It is empty if there is no such reason.
[[nodiscard]] Outcome<std::string> wrong_reference(Records& records, const CharterChain& charters,
                                                   const ParsedFile& parsed, UnixMillis now);

}  // namespace daymark::authority::forecast
