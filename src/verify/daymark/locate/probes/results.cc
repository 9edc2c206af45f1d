#include "daymark/locate/probes/results.h"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/base/input/encoding.h"
#include "daymark/base/text.h"
#include "daymark/locate/errors.h"
#include "daymark/locate/matrix.h"
#include "daymark/locate/probes/results_internal.h"

namespace daymark::probes {

namespace {

Outcome<void> read_entry(const JsonNode& entry, ProbeResults& out) {
  if (!entry.is_object()) return entry.error("This is not a JSON object");
  if (entry.has("prb_id")) return read_atlas_result(entry, out);
  if (entry.has("probesCount")) return read_globalping_measurement(entry, out);
  if (entry.has("is_oneoff")) return read_atlas_measurement(entry, out);
  if (entry.has("definitions") || entry.has("measurementOptions"))
    return entry.error("This is a request, and the results are in another file");
  if (!entry.has("geometry"))
    return entry.error("This is not a result, a probe or a measurement of either network");
  DAYMARK_TRY(const Probe probe, read_atlas_probe(entry));
  add_probe(probe, out);
  return {};
}

Outcome<void> read_document(std::string_view text, const std::string& subject, ProbeResults& out) {
  DAYMARK_TRY(const auto document, JsonDocument::parse(text, {subject, errc::probe_results}));
  JsonNode list = document.root();
  if (list.has("count") && list.has("results")) {
    DAYMARK_TRY(list, list.at("results"));
  }
  if (!list.value().is_array()) return read_entry(list, out);
  DAYMARK_TRY(const std::vector<JsonNode> entries, list.items());
  for (std::size_t i = 0; i < entries.size(); ++i)
    DAYMARK_CHECK(read_entry(entries[i].labelled(fmt::format("entry {}", i + 1)), out));
  return {};
}

bool has_value_per_line(std::string_view text) {
  const std::size_t end = text.find('\n');
  return end != std::string_view::npos && nlohmann::json::accept(text.substr(0, end));
}

}  // namespace

std::optional<JsonNode> value_at(const JsonNode& object, std::string_view name) {
  std::optional<JsonNode> found = object.find(name);
  return found && !found->is_null() ? found : std::nullopt;
}

Outcome<std::string> label_at(const JsonNode& object, std::string_view name) {
  DAYMARK_TRY(const JsonNode field, object.at(name));
  DAYMARK_TRY(const std::string text, field.text());
  return sanitise(utf8_prefix(text, 256));
}

Outcome<double> milliseconds_in(const JsonNode& number) {
  return number.real(0, locate::max_rtt_ms);
}

Outcome<std::optional<geo::LatLon>> place_in(const JsonNode& latitude, const JsonNode& longitude) {
  DAYMARK_TRY(const double north, latitude.real(-90, 90));
  DAYMARK_TRY(const double east, longitude.real(-180, 180));
  if (north == 0 && east == 0) return std::nullopt;
  DAYMARK_TRY(const geo::LatLon place, geo::LatLon::of(north, east));
  return place;
}

void add_probe(const Probe& probe, ProbeResults& out) {
  Probe& known = out.probes.try_emplace(probe.id, probe).first->second;
  if (!known.place || !probe.place) return known.place.reset();
  const double apart_km = geo::distance(*known.place, *probe.place).value / 1000;
  known.margin_km = std::max(known.margin_km, apart_km + probe.margin_km);
}

Outcome<void> read_results(std::string bytes, const std::string& file, ProbeResults& out) {
  Outcome<DecodedText> decoded = decode_text(std::move(bytes));
  if (!decoded)
    return std::unexpected(Failure(decoded.error().error, file, decoded.error().detail));
  if (!has_value_per_line(trim(decoded->text))) return read_document(decoded->text, file, out);
  std::size_t number = 0;
  for (const auto part : std::views::split(decoded->text, '\n')) {
    ++number;
    const std::string_view line = trim(std::string_view(part.begin(), part.end()));
    if (!line.empty())
      DAYMARK_CHECK(read_document(line, fmt::format("{} line {}", file, number), out));
  }
  return {};
}

}  // namespace daymark::probes
