// The results of location attacks: one row for each attack and distance (docs/design/attacks.md).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "daymark/locate/options.h"

namespace daymark::redteam {

/// The result of one attempt to appear inside a geofence.
enum class AttackEnd {
  detected,   // refused, proven outside, or proven inconsistent
  undecided,  // nothing proven, so the GPU gains nothing and nobody is flagged
  missed,     // proven inside, which is false
  truly,      // proven inside, and the attacker really was there
};

/// All attempts of one attack at one distance.
struct AttackRow {
  std::string attack;
  std::string distance;    // of the attacker from the claimed place: "200-500 km"
  std::string path;        // "data" or "sockets"
  std::string answer;      // the check that was made, or the name of the error
  bool may_pass = false;   // timing cannot detect it (docs/design/threat-model.md)
  bool is_honest = false;  // no attack: nothing may be detected
  std::size_t detected = 0;
  std::size_t undecided = 0;
  std::size_t missed = 0;
  std::size_t truly = 0;

  void count(AttackEnd end);

  [[nodiscard]] std::size_t trials() const { return detected + undecided + missed + truly; }

  /// Whether the result is as expected: no detectable attack was missed, and no honest GPU was
  /// flagged.
  [[nodiscard]] bool as_promised() const;
};

struct AttackReport {
  std::vector<AttackRow> rows;
  std::uint64_t seed = 0;
  std::uint32_t faults = 0;
  locate::Speed speed;
  double within_km = 0;
  std::string data;  // name of the table of delays

  [[nodiscard]] bool as_promised() const;
};

[[nodiscard]] std::string to_json(const AttackReport& report);
[[nodiscard]] std::string to_text(const AttackReport& report);

/// The table as one self-contained picture: a bar for each row.
[[nodiscard]] std::string to_svg(const AttackReport& report);

}  // namespace daymark::redteam
