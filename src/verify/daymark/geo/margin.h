// The strip along the borders of some countries in which no verdict is given
// (data/borders/README.md).
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "daymark/geo/borders.h"

namespace daymark::geo {

/// What the files beside a borders file add to it: margins and groups (data/borders/README.md).
struct BorderNotes {
  double outer_margin_km = 50;  ///< A country may reach this far beyond its lines.
  double inner_margin_km = 6;   ///< A neighbour may reach this far into them.
  /// For each country, places on land that its lines omit.
  std::map<std::string, std::vector<LatLon>> outlying;
  /// The codes of each group, under a name such as "D:5@2026-07-23".
  std::map<std::string, std::vector<std::string>> groups;
};

struct BorderData {
  std::vector<CountryBorders> countries;
  BorderNotes notes;
};

/// Its indexes are built on first use. Const members may be called from several threads.
class Margin {
 public:
  Margin(std::shared_ptr<const BorderData> data, std::set<std::string> codes);

  /// The margin of the countries of both, which has no strip where they meet.
  [[nodiscard]] Margin united(const Margin& other) const;

  /// Whether a cell that is on this side of the lines touches the margin.
  [[nodiscard]] bool touches(const Cell& cell, Relation side) const;

 private:
  struct Lines;

  std::shared_ptr<const BorderData> data_;
  std::set<std::string> codes_;
  std::shared_ptr<Lines> own_;
  std::shared_ptr<Lines> others_;
};

}  // namespace daymark::geo
