// The restrictions that an enrolment carries, as its signers read them.
#pragma once

#include <string>

#include "daymark/base/bytes.h"
#include "daymark/base/error_table.h"

namespace daymark::order {

/// A line for each restriction in the encoded list (carried.h). It is empty if there are none.
[[nodiscard]] std::string describe_carried(ByteView carried, Language language);

/// The same as [{"kind", "hash", "from", "until"}…].
[[nodiscard]] std::string carried_to_json(ByteView carried);

}  // namespace daymark::order
