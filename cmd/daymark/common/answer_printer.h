// Prints the answer of `daymark twin` to a question, and draws its plot.
#pragma once

#include <string>

#include "common/session.h"

#include "daymark/model/impact/estimate.h"

namespace daymark::cli {

/// Adds --svg FILE; `file` must outlive the command.
void add_svg_option(CLI::App& command, std::string& file);

/// Writes the plot to `svg_file`, unless that is empty, then prints the answer as text or, with
/// --json, as a document. Always Exit::success: commands that give a verdict end by their own.
/// Errors: those of the answer, where errc::impact_value becomes errc::usage_wrong, since it names
/// an option; errc::file_not_written.
[[nodiscard]] Outcome<Exit> print_answer(const Outcome<impact::Estimate>& answer,
                                         const std::string& svg_file, const Session& session);

/// Prints `summary` as the first paragraph of the text, or as the member "summary" of the document.
void print_summarized(const std::string& summary, const nlohmann::ordered_json& document,
                      const std::string& text, const Session& session);

}  // namespace daymark::cli
