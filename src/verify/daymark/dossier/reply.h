// The answer to each question of a form, in sentences that claim no more than the evidence shows.
#pragma once

#include <vector>

#include "daymark/dossier/dossier.h"

namespace daymark::dossier {

/// Returns the sentences that answer the clause with this index. Evidence against the submitter
/// comes first, then the written answer, then what the evidence shows, and then what it does not.
[[nodiscard]] std::vector<Translated> reply_to(const Dossier& dossier, std::size_t clause);

/// The same sentences as one text.
[[nodiscard]] Translated conclusion_of(const Dossier& dossier, std::size_t clause);

}  // namespace daymark::dossier
