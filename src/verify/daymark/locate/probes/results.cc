// Reads the results, probes and measurement definitions of RIPE Atlas and Globalping.
#include "daymark/locate/probes/results.h"

#include <algorithm>
#include <array>
#include <ranges>

#include <arpa/inet.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/base/encode.h"
#include "daymark/base/input/encoding.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/locate/errors.h"
#include "daymark/locate/matrix.h"
#include "daymark/locate/probes/dns.h"

namespace daymark::probes {

namespace {

/// A location from an IP address database names only a city.
constexpr double city_margin_km = 50;

/// Returns a field that is present and not null.
std::optional<JsonNode> value_at(const JsonNode& object, std::string_view name) {
  std::optional<JsonNode> found = object.find(name);
  return found && !found->is_null() ? found : std::nullopt;
}

/// Returns a required text, shortened and safe to print.
Outcome<std::string> label_at(const JsonNode& object, std::string_view name) {
  DAYMARK_TRY(const JsonNode field, object.at(name));
  DAYMARK_TRY(const std::string text, field.text());
  return sanitise(utf8_prefix(text, 256));
}

/// Reads a round trip, or a part of one, in milliseconds.
Outcome<double> milliseconds_in(const JsonNode& number) {
  return number.real(0, locate::max_rtt_ms);
}

/// Returns nothing for 0°, 0°, which databases use for an unknown location.
Outcome<std::optional<geo::LatLon>> place_in(const JsonNode& latitude, const JsonNode& longitude) {
  DAYMARK_TRY(const double north, latitude.real(-90, 90));
  DAYMARK_TRY(const double east, longitude.real(-180, 180));
  if (north == 0 && east == 0) return std::nullopt;
  DAYMARK_TRY(const geo::LatLon place, geo::LatLon::of(north, east));
  return place;
}

/// If the probe is already known at another location, its margin grows to cover both.
void add_probe(const Probe& probe, ProbeResults& out) {
  Probe& known = out.probes.try_emplace(probe.id, probe).first->second;
  if (!known.place || !probe.place) return known.place.reset();
  const double apart_km = geo::distance(*known.place, *probe.place).value / 1000;
  known.margin_km = std::max(known.margin_km, apart_km + probe.margin_km);
}

/// Atlas moves the published location of a probe by up to 400 m.
constexpr double atlas_margin_km = 1;
constexpr double atlas_resolution_ms = 0.001;

Outcome<std::string> atlas_id_at(const JsonNode& object, std::string_view name) {
  DAYMARK_TRY(const JsonNode field, object.at(name));
  DAYMARK_TRY(const std::uint64_t id, field.number<std::uint64_t>());
  return std::to_string(id);
}

Outcome<std::vector<Byte>> buffer_in(const JsonNode& field) {
  DAYMARK_TRY(const std::string base64, field.text());
  Result<std::vector<Byte>> bytes = from_base64(base64);
  if (!bytes) return field.invalid("is not base64");
  return *std::move(bytes);
}

bool has_tag(const JsonNode& probe, std::string_view slug) {
  const std::optional<JsonNode> tags = value_at(probe, "tags");
  return tags && std::ranges::any_of(tags->value(), [&](const nlohmann::json& tag) {
           return tag == slug || (tag.contains("slug") && tag["slug"] == slug);
         });
}

bool is_ip_address(const std::string& text) {
  in6_addr address{};
  return ::inet_pton(AF_INET, text.c_str(), &address) == 1 ||
         ::inet_pton(AF_INET6, text.c_str(), &address) == 1;
}

/// `min` is -1 if no packet came back.
Outcome<void> read_atlas_ping(const JsonNode& entry, ProbeResult& out) {
  DAYMARK_TRY(const JsonNode least, entry.at("min"));
  // A probe sends one packet a second, and three unless it is told otherwise.
  const std::optional<JsonNode> sent = value_at(entry, "sent");
  DAYMARK_TRY(const std::uint32_t packets, sent ? sent->number() : 3U);
  out.span = seconds(packets) + seconds(1);
  if (least.value() == -1) return {};
  DAYMARK_TRY(const double ms, milliseconds_in(least));
  out.rtt_ms = ms + atlas_resolution_ms;
  return {};
}

/// The challenge comes from the query, because a probe accepts a reply to any other question.
Outcome<void> read_atlas_dns(const JsonNode& entry, ProbeResult& out) {
  DAYMARK_CHECK(check_dns_support());
  out.span = seconds(2);
  const std::optional<JsonNode> retry = value_at(entry, "retry");
  out.is_repeated = entry.has("resultset") || (retry && retry->value() != 0);
  if (const auto qbuf = value_at(entry, "qbuf")) {
    DAYMARK_TRY(const std::vector<Byte> query, buffer_in(*qbuf));
    const Result<std::string> challenge = challenge_in_query(query);
    if (!challenge) return qbuf->invalid("is not a DNS query");
    out.exchange.challenge = *challenge;
  }
  if (entry.has("error") || entry.has("resultset")) return {};
  DAYMARK_TRY(const JsonNode result, entry.at("result"));
  DAYMARK_TRY(const JsonNode rt, result.at("rt"));
  DAYMARK_TRY(const double ms, milliseconds_in(rt));
  out.rtt_ms = ms + atlas_resolution_ms;
  if (const auto abuf = value_at(result, "abuf")) {
    DAYMARK_TRY(const std::vector<Byte> reply, buffer_in(*abuf));
    out.exchange.answer = answer_in_reply(reply);
  }
  return {};
}

Outcome<void> read_atlas_result(const JsonNode& entry, ProbeResults& out) {
  constexpr std::array<std::string_view, 2> types{"dns", "ping"};
  ProbeResult result;
  result.is_atlas = true;
  DAYMARK_TRY(const std::string probe, atlas_id_at(entry, "prb_id"));
  result.probe = "atlas-" + probe;
  DAYMARK_TRY(result.measurement, atlas_id_at(entry, "msm_id"));
  DAYMARK_TRY(const JsonNode timestamp, entry.at("timestamp"));
  DAYMARK_TRY(const std::uint32_t unix_seconds, timestamp.number());
  result.time = UnixMillis{} + seconds(unix_seconds);
  if (value_at(entry, "dst_addr")) {
    DAYMARK_TRY(result.target, label_at(entry, "dst_addr"));
  }
  DAYMARK_TRY(const JsonNode type, entry.at("type"));
  DAYMARK_CHECK(type.word(types));
  result.is_ping = type.is("ping");
  DAYMARK_CHECK(result.is_ping ? read_atlas_ping(entry, result) : read_atlas_dns(entry, result));
  out.results.push_back(std::move(result));
  return {};
}

Outcome<void> read_atlas_measurement(const JsonNode& entry, ProbeResults& out) {
  DAYMARK_TRY(const std::string id, atlas_id_at(entry, "id"));
  const auto is = [&](std::string_view name, const nlohmann::json& value) {
    return entry.has(name) && entry.value().at(name) == value;
  };
  const std::string name = label_at(entry, "query_argument").value_or("");
  // For a host name with several addresses, a probe sends the same challenge to each of them.
  const bool draws = is("use_macros", true) && name.starts_with("$r") &&
                     !is("use_probe_resolver", true) &&
                     is_ip_address(label_at(entry, "target").value_or(""));
  bool& known = out.draws_challenges.try_emplace(id, draws).first->second;
  known = known && draws;
  return {};
}

Outcome<UnixMillis> time_at(const JsonNode& object, std::string_view name) {
  DAYMARK_TRY(const JsonNode field, object.at(name));
  DAYMARK_TRY(const std::string text, field.text());
  const Result<UnixMillis> time = from_rfc3339(text);
  if (!time) return field.must_be("an RFC 3339 time");
  return *time;
}

/// The time from the established connection to the end of the body. `firstByte` would not do,
/// because a relay near the probe can send the headers before it has the signature. The probe
/// truncates its clock to whole milliseconds, so one is added.
Outcome<void> read_globalping_http(const JsonNode& result, ProbeResult& out) {
  DAYMARK_TRY(const JsonNode timings, result.at("timings"));
  DAYMARK_TRY(const JsonNode total, timings.at("total"));
  DAYMARK_TRY(double ms, milliseconds_in(total));
  for (const char* const name : {"dns", "tcp", "tls"}) {
    const std::optional<JsonNode> phase = value_at(timings, name);
    DAYMARK_TRY(const double phase_ms, phase ? milliseconds_in(*phase) : 0);
    ms -= phase_ms;
  }
  if (ms < 0) return total.invalid("is less than the time to connect");
  out.rtt_ms = ms + 1;
  if (const auto body = value_at(result, "rawBody")) {
    DAYMARK_TRY(out.exchange.answer, body->text());
  }
  return {};
}

/// The ping program prints three significant digits.
Outcome<void> read_globalping_ping(const JsonNode& result, ProbeResult& out) {
  DAYMARK_TRY(const JsonNode stats, result.at("stats"));
  const std::optional<JsonNode> least = value_at(stats, "min");
  if (!least) return {};
  DAYMARK_TRY(const double ms, milliseconds_in(*least));
  out.rtt_ms = ms * 1.01 + 0.001;
  return {};
}

Outcome<void> read_globalping_test(const JsonNode& test, ProbeResult result, ProbeResults& out) {
  DAYMARK_TRY(const JsonNode location, test.at("probe"));
  DAYMARK_TRY(const Probe probe, read_globalping_probe(location));
  add_probe(probe, out);
  result.probe = probe.id;
  DAYMARK_TRY(const JsonNode outcome, test.at("result"));
  DAYMARK_TRY(const JsonNode status, outcome.at("status"));
  if (value_at(outcome, "resolvedAddress")) {
    DAYMARK_TRY(result.target, label_at(outcome, "resolvedAddress"));
  }
  if (status.is("finished")) {
    DAYMARK_CHECK((result.is_ping ? read_globalping_ping : read_globalping_http)(outcome, result));
  }
  out.results.push_back(std::move(result));
  return {};
}

/// The API omits options that have their default values.
std::string challenge_of_measurement(const JsonNode& entry) {
  const auto options = value_at(entry, "measurementOptions");
  const auto request = options ? value_at(*options, "request") : std::nullopt;
  return request ? challenge_in_path(label_at(*request, "path").value_or("")) : std::string();
}

Outcome<void> read_globalping_measurement(const JsonNode& entry, ProbeResults& out) {
  constexpr std::array<std::string_view, 2> types{"http", "ping"};
  ProbeResult shared;
  DAYMARK_TRY(shared.measurement, label_at(entry, "id"));
  DAYMARK_TRY(shared.target, label_at(entry, "target"));
  DAYMARK_TRY(const JsonNode type, entry.at("type"));
  DAYMARK_CHECK(type.word(types));
  shared.is_ping = type.is("ping");
  DAYMARK_TRY(shared.time, time_at(entry, "createdAt"));
  DAYMARK_TRY(const UnixMillis updated, time_at(entry, "updatedAt"));
  if (updated < shared.time) return entry.error(R"("updatedAt" is before "createdAt")");
  shared.span = updated - shared.time;
  shared.exchange.challenge = challenge_of_measurement(entry);
  DAYMARK_TRY(const JsonNode count, entry.at("probesCount"));
  DAYMARK_TRY(const std::uint32_t probes, count.number());
  DAYMARK_TRY(const JsonNode results, entry.at("results"));
  DAYMARK_TRY(const std::vector<JsonNode> tests, results.items());
  // All probes of one measurement send the same path.
  shared.is_repeated = !shared.is_ping && (probes > 1 || tests.size() > 1);
  for (const JsonNode& test : tests)
    DAYMARK_CHECK(read_globalping_test(test, shared, out));
  return {};
}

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
  return end != std::string_view::npos && parse_json(text.substr(0, end)).has_value();
}

}  // namespace

Outcome<Probe> read_atlas_probe(const JsonNode& probe) {
  DAYMARK_TRY(const std::string id, atlas_id_at(probe, "id"));
  Probe out{"atlas-" + id, {}, atlas_margin_km, "atlas-" + id};
  for (const char* field : {"asn_v6", "asn_v4"}) {
    if (!value_at(probe, field)) continue;
    DAYMARK_TRY(const std::string number, atlas_id_at(probe, field));
    out.network = "AS" + number;
  }
  const std::optional<JsonNode> anchor = value_at(probe, "is_anchor");
  out.is_anchor = anchor && anchor->value() == true;
  if (has_tag(probe, "system-auto-geoip-city")) out.margin_km = city_margin_km;
  const std::optional<JsonNode> geometry = value_at(probe, "geometry");
  const auto coordinates = geometry ? value_at(*geometry, "coordinates") : std::nullopt;
  if (!coordinates || has_tag(probe, "system-auto-geoip-country") ||
      has_tag(probe, "system-geoloc-disputed"))
    return out;
  DAYMARK_TRY(const std::vector<JsonNode> pair, coordinates->items(2, 2));
  if (pair[0].is_null() || pair[1].is_null()) return out;
  DAYMARK_TRY(out.place, place_in(pair[1], pair[0]));
  return out;
}

Outcome<Probe> read_globalping_probe(const JsonNode& location) {
  DAYMARK_TRY(const std::string country, label_at(location, "country"));
  DAYMARK_TRY(std::string city, label_at(location, "city"));
  std::ranges::replace(city, ' ', '_');
  DAYMARK_TRY(const JsonNode asn, location.at("asn"));
  DAYMARK_TRY(const std::uint32_t number, asn.number());
  Probe out{fmt::format("globalping-{}-{}-AS{}", country, city, number),
            {},
            city_margin_km,
            fmt::format("AS{}", number)};
  DAYMARK_TRY(const JsonNode latitude, location.at("latitude"));
  DAYMARK_TRY(const JsonNode longitude, location.at("longitude"));
  DAYMARK_TRY(out.place, place_in(latitude, longitude));
  return out;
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
