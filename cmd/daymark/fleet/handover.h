// daymark up handover: hands a party's role over to a key that is kept elsewhere.
#pragma once

#include "common/session.h"

#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/production/handover.h"

namespace daymark::cli {

/// Calls installation::finish_handover with the charter of the installation's authority.
[[nodiscard]] Outcome<void> delete_handed_over(const installation::Directory& directory,
                                               const installation::Context& context, Clock& clock,
                                               installation::HandoverWait& wait);

}  // namespace daymark::cli
