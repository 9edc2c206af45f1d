// The submitter's to-do list. It is a page of its own, which is not sent to the recipient.
#pragma once

#include <string>

#include "daymark/dossier/dossier.h"

namespace daymark::dossier {

/// Lists what is wrong or missing, and how to fix it. The page opens in the language `first`.
[[nodiscard]] std::string todo_page_of(const Dossier& dossier, Language first);

}  // namespace daymark::dossier
