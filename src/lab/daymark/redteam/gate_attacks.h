// Ways round the gates (gate/levels.h), tried on the machine where this runs, in a control group of
// its own making: nothing else is guarded or touched.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/gate/levels.h"

namespace daymark::redteam {

enum class GateOutcome : unsigned char {
  refused,
  recorded,  ///< it passes, and is seen
  passed,    ///< it passes, and only the gate below may hold
  untried,   ///< this machine lacks what it takes
};

struct GateRow {
  std::string_view attack;
  gate::GateKind gate{};
  GateOutcome outcome = GateOutcome::untried;
  std::string answer;                          ///< what refused it, or what shows it
  GateOutcome promised = GateOutcome::passed;  ///< at worst, by docs/reference/gates.md

  [[nodiscard]] bool as_promised() const {
    return outcome == GateOutcome::untried || outcome <= promised;
  }
};

struct GateReport {
  std::vector<GateRow> rows;

  [[nodiscard]] bool as_promised() const;
};

/// Needs root, control groups of version 2 and /dev/fuse, which stands for an accelerator; rows
/// that lack them are untried and say so.
[[nodiscard]] GateReport attack_gates();

[[nodiscard]] std::string to_json(const GateReport& report);
/// A table for people.
[[nodiscard]] std::string to_text(const GateReport& report);

}  // namespace daymark::redteam
