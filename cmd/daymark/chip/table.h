// Chips as lines for people.
#pragma once

#include <string>

#include "common/session.h"

#include "daymark/agent/agent.h"
#include "daymark/authority/client.h"

namespace daymark::cli {

/// What is shown of one chip.
struct ChipLine {
  std::string name;
  std::string chip;
  std::string state;
  std::string rule;  ///< why, in words
  std::string next;  ///< what is due
};

[[nodiscard]] std::string print_table(const std::vector<ChipLine>& lines, Language language);

/// As its governor says it.
[[nodiscard]] ChipLine line_of(const std::string& name, const agent::AgentState& state,
                               Language language);

/// All that an authority knows of its chips: a table at a terminal, else its answer.
[[nodiscard]] Outcome<Exit> print_chips(const authority::AuthorityClient& client,
                                        const Session& session);

}  // namespace daymark::cli
