// Prints GPUs as a table.
#pragma once

#include <string>

#include "common/session.h"

#include "daymark/agent/agent.h"
#include "daymark/authority/client/client.h"

namespace daymark::cli {

/// One row of the table.
struct ChipLine {
  std::string name;
  std::string chip;
  std::string state;
  std::string rule;  ///< The reason for the state.
  std::string next;  ///< The next scheduled event.
};

[[nodiscard]] std::string print_table(const std::vector<ChipLine>& lines, Language language);

/// The row for a GPU, as its governor reports it.
[[nodiscard]] ChipLine line_of(const std::string& name, const agent::AgentState& state,
                               Language language);

/// Prints the authority's list of GPUs, or of one host's: a table on a terminal, otherwise JSON.
[[nodiscard]] Outcome<Exit> print_chips(const authority::AuthorityClient& client,
                                        const Session& session, const std::string& host = {});

}  // namespace daymark::cli
