// Orders that refer to an earlier entry of the log have no effect if that reference is wrong.
#pragma once

#include <string>

#include "daymark/authority/forecast/log_entries.h"

namespace daymark::authority::forecast {

/// Why no GPU would act on this confirmation if it were logged now, or on the list of restrictions
/// that this amendment ends. It is empty if there is no such reason. Errors: those of the records
/// and the parsers.
[[nodiscard]] Outcome<std::string> wrong_reference(const LogEntries& log, const ParsedFile& parsed,
                                                   UnixMillis now);

}  // namespace daymark::authority::forecast
