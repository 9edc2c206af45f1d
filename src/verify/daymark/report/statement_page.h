// Renders a usage statement as a self-contained HTML page that prints well.
#pragma once

#include <string>

#include "daymark/usage/billing/statement.h"

namespace daymark::report {

/// The page shows the statement's first table. `proof_file` is the name of its proof.
[[nodiscard]] std::string render_statement_page(const billing::Statement& statement,
                                                const std::string& proof_file, Language language);

}  // namespace daymark::report
