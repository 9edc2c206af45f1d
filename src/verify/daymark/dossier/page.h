// Renders a dossier as a self-contained HTML page for screen and print.
#pragma once

#include <string>

#include "daymark/base/error_table.h"
#include "daymark/dossier/dossier.h"

namespace daymark::dossier {

struct PageFrame {
  Language first = Language::english;  ///< The language that is shown when the page opens.
  std::string remake;                  ///< The command that recreates the page from the same files.
  /// An element for the head of the page, from which a program can recreate it. May be empty.
  std::string manifest_html = {};  // NOLINT(readability-redundant-member-init)
};

/// The page contains all three languages and shows one at a time. Text from users is escaped, and
/// the output is deterministic.
[[nodiscard]] std::string page_of(const Dossier& dossier, const PageFrame& frame);

}  // namespace daymark::dossier
