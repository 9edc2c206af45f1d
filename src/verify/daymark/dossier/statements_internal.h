// Applies what the submitter wrote: answers, checks that are not applicable, and explanations.
#pragma once

#include "daymark/dossier/dossier.h"
#include "daymark/dossier/subject_internal.h"

namespace daymark::dossier::internal {

/// Lists the differences in the dossier's exhibits, and then reads every answers file.
void read_statements(const Folder& folder, const Serials& subject, const ExamineOptions& options,
                     Dossier& out);

/// Returns a file that shows that the check applies, or null. Such a file has evidence for or
/// against the check, even if it is too old, or says that the GPUs are enrolled in Daymark.
[[nodiscard]] const Exhibit* file_that_applies(const std::vector<Exhibit>& exhibits, Proof proof);

}  // namespace daymark::dossier::internal
