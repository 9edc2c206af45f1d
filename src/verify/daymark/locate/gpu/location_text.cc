#include "daymark/locate/gpu/location_text.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/level_name.h"
#include "daymark/base/seconds.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/evidence/basis.h"
#include "daymark/locate/errors.h"
#include "daymark/locate/gpu/phrases_internal.h"

namespace daymark::locate {

namespace {

using Json = nlohmann::ordered_json;

/// The text shows at most this many rows of a list, plus any decisive landmarks.
constexpr std::size_t rows_shown = 8;
/// A landmark is described by the largest city within about this distance.
constexpr double landmark_slack_km = 10;

std::vector<Phrase> limits_of(const Observation& observation) {
  if (observation.method == Method::ping)
    return {phrase::limit_ping, phrase::limit_network, phrase::limit_no_effect};
  if (observation.method == Method::probes) {
    return {phrase::limit_host,      phrase::limit_names,   phrase::limit_network,
            phrase::limit_challenge, phrase::limit_widened, phrase::limit_no_effect};
  }
  if (observation.trial) return {phrase::limit_host, phrase::limit_trial};
  if (observation.metering_only) return {phrase::limit_host, phrase::limit_metering_only};
  return {phrase::limit_host};
}

bool is_ahead(UnixMillis time, UnixMillis now) {
  return time > now + minutes(1);
}

std::string age_of(UnixMillis time, UnixMillis now, Language language) {
  if (is_ahead(time, now)) return phrase::future.format(language);
  return to_words(std::max(Millis{0}, whole_seconds(now) - whole_seconds(time)));
}

std::string level_line(const Location& location, const LocationPrinter& printer) {
  const UnixMillis as_of = location.observation.as_of;
  const std::string time = to_rfc3339(whole_seconds(as_of));
  const std::string level = level_name(location.verdict.level);
  if (is_ahead(as_of, printer.now))
    return phrase::level_line_ahead.format(printer.language, level, time);
  return phrase::level_line.format(printer.language, level,
                                   age_of(as_of, printer.now, printer.language), time);
}

std::string landmark_lines(const Location& location, const LocationPrinter& printer) {
  const Language language = printer.language;
  TextTable table({{}, {}, {Align::right}}, {.indent = 2});
  const bool are_beacons = location.observation.method == Method::beacons;
  const std::vector<LandmarkReport>& landmarks = location.verdict.landmarks;
  std::set<std::string_view> operators;
  for (const LandmarkReport& one : landmarks)
    operators.insert(one.operator_name);
  table.add_line(
      (are_beacons ? phrase::beacons_heading : phrase::probes_heading)
          .format(language, location.verdict.faults, landmarks.size(), operators.size()));
  std::size_t shown = 0;
  for (const LandmarkReport& one : landmarks) {
    if (shown >= rows_shown && !one.decisive) continue;
    ++shown;
    const geo::City city = printer.names->near(one.place, landmark_slack_km);
    table.add_row({one.id, phrase::near.format(language, city.name),
                   fmt::format("{:.3f} ms", one.rtt_ms),
                   phrase::bound.format(language, std::ceil(one.radius_km))});
  }
  if (shown < landmarks.size())
    table.add_row({phrase::more_rows.format(language, landmarks.size() - shown)});
  return table.str();
}

std::string note_lines(const Phrase& heading, const std::vector<LandmarkNote>& notes,
                       Language language) {
  if (notes.empty()) return {};
  TextTable table({}, {.indent = 2});
  table.add_line(heading.format(language));
  for (std::size_t i = 0; i < std::min(notes.size(), rows_shown); ++i)
    table.add_row({notes[i].landmark, in_language(notes[i].text, language)});
  if (notes.size() > rows_shown)
    table.add_row({phrase::more_rows.format(language, notes.size() - rows_shown)});
  return table.str();
}

std::string gpu_lines(const Observation& observation, Language language) {
  if (observation.method != Method::probes) return {};
  TextTable table({}, {.indent = 2});
  table.add_line(phrase::gpus_heading.format(language));
  for (const NamedGpu& gpu : observation.gpus)
    table.add_row({to_hex(gpu.chip.view()), gpu.name});
  return table.str();
}

Json notes_json(const std::vector<LandmarkNote>& notes, Language language) {
  Json out = Json::array();
  for (const LandmarkNote& note : notes)
    out.push_back({{"id", note.landmark}, {"text", in_language(note.text, language)}});
  return out;
}

Json circle_json(const std::optional<NamedCircle>& circle, Language language) {
  if (!circle) return nullptr;
  return {{"name", in_language(circle->city.name, language)},
          {"lat", circle->city.place.latitude()},
          {"lon", circle->city.place.longitude()},
          {"radius_km", circle->radius_km}};
}

}  // namespace

std::string LocationPrinter::text(const Location& location) const {
  const Observation& seen = location.observation;
  std::string out = phrase::headline.format(language, seen.target, location.sentence) + "\n";
  if (seen.method == Method::beacons && seen.measurements.empty() && seen.left_out.empty())
    return out + phrase::no_receipts.format(language) + "\n";
  if (location.verdict.verdict == geo::Verdict::undecided && seen.impossible.empty())
    out += fmt::format("{}\n", sentence(location.verdict.reason, language));
  if (!seen.measurements.empty())
    out += level_line(location, *this) + "\n" + landmark_lines(location, *this);
  out += note_lines(phrase::impossible_heading, seen.impossible, language);
  out += note_lines(phrase::left_out_heading, seen.left_out, language);
  if (!location.circle) return out;
  out += gpu_lines(seen, language) + phrase::limits_heading.format(language) + "\n";
  for (const Phrase& limit : limits_of(seen))
    out += fmt::format("  {}\n", limit.in(language));
  return out;
}

std::string LocationPrinter::table(std::span<const Location> locations) const {
  if (locations.empty()) return phrase::no_gpus.format(language) + "\n";
  TextTable out;
  out.add_row({phrase::column_gpu.format(language), phrase::column_chip.format(language),
               phrase::column_level.format(language), phrase::column_age.format(language),
               phrase::column_beacons.format(language), phrase::column_location.format(language)});
  for (const Location& one : locations) {
    const Observation& seen = one.observation;
    const bool is_measured = !seen.measurements.empty();
    out.add_row({seen.target,
                 seen.gpus.empty() ? "-" : to_hex(seen.gpus.front().chip.view()).substr(0, 8),
                 is_measured ? level_name(one.verdict.level) : "-",
                 is_measured ? age_of(seen.as_of, now, language) : "-",
                 std::to_string(seen.measurements.size()), in_language(one.sentence, language)});
  }
  for (const Phrase& limit : limits_of(locations.front().observation))
    out.add_line(limit.format(language));
  if (!locations.front().observation.gpus.empty())
    out.add_line(phrase::see_details.format(language));
  return out.str();
}

Json LocationPrinter::json(const Location& location) const {
  constexpr std::array methods{"beacons", "probes", "ping"};
  const Observation& seen = location.observation;
  Json out = printed_json(to_json(location.verdict, language));
  if (!location.has_zone) {
    out["zone"] = nullptr;
    if (location.verdict.region) out["verdict"] = out["reason"] = nullptr;
  }
  out["summary"] = in_language(location.sentence, language);
  out["basis"] = to_json(basis_of(location));
  constexpr std::array doubts{"untrusted", "too_old", "future", "moved"};
  out["doubts"] = Json::array();
  for (const EvidenceDoubt doubt : location.doubts)
    out["doubts"].push_back(doubts.at(static_cast<std::size_t>(doubt)));
  out["place"] = circle_json(location.circle, language);
  out["age_s"] = seen.measurements.empty() ? Json() : Json((now - seen.as_of).value / 1000);
  out["method"] = methods.at(static_cast<std::size_t>(seen.method));
  out["trial"] = seen.trial;
  out["metering_only"] = seen.metering_only;
  out["gpus"] = Json::array();
  for (const NamedGpu& gpu : seen.gpus)
    out["gpus"].push_back({{"chip", to_hex(gpu.chip.view())}, {"name", gpu.name}});
  for (std::size_t i = 0; i < location.verdict.landmarks.size(); ++i) {
    const LandmarkReport& one = location.verdict.landmarks[i];
    out["landmarks"][i].update({{"operator", one.operator_name},
                                {"lat", one.place.latitude()},
                                {"lon", one.place.longitude()}});
  }
  out["left_out"] = notes_json(seen.left_out, language);
  out["impossible"] = notes_json(seen.impossible, language);
  out["limits"] = Json::array();
  for (const Phrase& limit : limits_of(seen))
    out["limits"].push_back(limit.in(language));
  return out;
}

}  // namespace daymark::locate
