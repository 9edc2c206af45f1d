// Tries to bypass the gates (gate/levels.h) on this machine. It creates its own cgroup, and affects
// nothing outside it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/gate/levels.h"

namespace daymark::redteam {

enum class GateOutcome : unsigned char {
  refused,
  recorded,  ///< it succeeds, and is reported
  passed,    ///< it succeeds, unless a lower gate stops it
  untried,   ///< this machine lacks a prerequisite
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

/// Needs root, cgroup v2 and /dev/fuse, which serves as a mock GPU. Without them, the attacks that
/// need them are reported as untried.
[[nodiscard]] GateReport attack_gates();

[[nodiscard]] std::string to_json(const GateReport& report);
/// A table for people.
[[nodiscard]] std::string to_text(const GateReport& report);

}  // namespace daymark::redteam
