// The record of one simulation run: what was done, when, and how each component responded.
//
// A script writes it as JSON (docs/spec/reports.md), and report/html.h renders it as a page.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::report {

/// One text in English, simplified Chinese and traditional Chinese, in this order.
using Translated = std::array<std::string, 3>;

/// A component's response, with the reasons for it.
struct Verdict {
  std::string verdict;
  std::string reason_name;
  std::string reason_text;
  std::string level;
  std::string as_of;
  std::vector<std::string> grounds;
  /// True if root on the host could have forged this result.
  bool forgeable = false;
};

/// The colour of a step. It shows the kind of event and does not assign blame.
enum class Tone { note, granted, refused, restriction, finding };

struct Step {
  UnixMillis time;
  Translated text;
  std::string command;
  std::string output;
  Tone tone = Tone::note;
  std::vector<Verdict> verdicts;
};

struct Act {
  Translated title;
  std::vector<Step> steps;
  /// The outcome in one sentence, for the table at the top of the page. May be empty.
  Translated summary = {};
};

/// A period in a timeline lane during which the governor stays in one state.
struct Span {
  UnixMillis from;
  UnixMillis to;
  std::string state;
};

struct Lane {
  std::string name;
  std::vector<Span> spans;
};

/// A point in time that the charts mark.
struct Mark {
  UnixMillis time;
  Translated label;
};

struct Point {
  UnixMillis time;
  double value = 0;
};

struct Series {
  std::string name;
  std::vector<Point> points;
};

struct Story {
  Translated title;
  Translated introduction;
  std::vector<Act> acts;
  std::vector<Lane> lanes;
  std::vector<Mark> marks;
  std::vector<Series> throughput;
  std::string throughput_unit;
  std::string map_svg;  ///< Inserted into the page without escaping.
  std::vector<Translated> limits;
  std::vector<std::string> closing_commands;
};

/// The story must have at least one act, and its map must pass is_inert_svg(). Errors:
/// errc::json_malformed, naming the field that is missing or wrong.
[[nodiscard]] Outcome<Story> parse_story(std::string_view json, const std::string& subject);

}  // namespace daymark::report
