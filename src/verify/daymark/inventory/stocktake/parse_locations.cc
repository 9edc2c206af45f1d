#include "daymark/inventory/stocktake/parse_locations.h"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/input/table_reader.h"
#include "daymark/crypto/key_file.h"
#include "daymark/geo/lat_lon.h"

namespace daymark::stocktake {

namespace {

struct NamedParts {
  std::string name;
  std::vector<std::string> parts;  ///< The comma-separated values.
};

/// "A = 1, 2" has the name A and two parts.
std::optional<NamedParts> split_argument(const std::string& text) {
  const std::size_t equals = text.rfind('=');
  if (equals == std::string::npos) return std::nullopt;
  NamedParts out{std::string(trimmed(text.substr(0, equals))), {}};
  std::string_view rest(text);
  rest.remove_prefix(equals + 1);
  while (true) {
    const std::size_t comma = std::min(rest.find(','), rest.size());
    out.parts.emplace_back(trimmed(rest.substr(0, comma)));
    if (comma == rest.size()) break;
    rest.remove_prefix(comma + 1);
  }
  return out.name.empty() ? std::nullopt : std::optional(std::move(out));
}

Outcome<order::PlaceE7> parse_coordinates(const NamedParts& argument, const std::string& option) {
  const std::string text = argument.parts[0] + "," + argument.parts[1];
  const auto place = geo::LatLon::parse(text);
  if (!place) {
    return refuse(errc::usage_wrong, option,
                  "Expected a latitude and longitude such as 1.35,103.82, not " + text);
  }
  const auto e7 = [](double degrees) {
    return static_cast<std::int32_t>(std::lround(degrees * 1e7));
  };
  return order::PlaceE7{e7(place->latitude()), e7(place->longitude())};
}

std::optional<std::uint32_t> parse_radius(const std::string& text) {
  std::uint32_t out = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, out);
  const bool is_whole = error == std::errc{} && stop == end && out <= radius_km_max;
  return is_whole ? std::optional(out) : std::nullopt;
}

/// Takes the name, key and location from the charter.
Outcome<ListeningBeacon> beacon_from_charter(const NamedParts& argument,
                                             const order::Charter& charter) {
  const auto beacons = charter.beacon_list();
  const auto found = std::ranges::find(beacons, argument.name, &order::BeaconEntry::name);
  if (found == beacons.end()) {
    return refuse(errc::usage_wrong, "--beacon",
                  "The charter has no beacon named " + argument.name);
  }
  return ListeningBeacon{argument.name, found->key, found->place, argument.parts[0]};
}

Outcome<ListeningBeacon> beacon_from_key_file(const NamedParts& argument) {
  DAYMARK_TRY(const crypto::PublicKeys keys, crypto::read_public_keys(argument.name));
  DAYMARK_TRY(const order::PlaceE7 place, parse_coordinates(argument, "--beacon"));
  return ListeningBeacon{keys.name, keys.sign, place, argument.parts[2]};
}

}  // namespace

Outcome<Site> parse_site(const std::string& text) {
  const std::optional<NamedParts> argument = split_argument(text);
  const std::size_t count = argument ? argument->parts.size() : 0;
  if (count != 2 && count != 3) {
    return refuse(
        errc::usage_wrong, "--site-location",
        "Expected NAME=LAT,LON or NAME=LAT,LON,KM, such as north=1.35,103.82, not " + text);
  }
  DAYMARK_TRY(const order::PlaceE7 place, parse_coordinates(*argument, "--site-location"));
  const auto radius = count == 3 ? parse_radius(argument->parts[2]) : default_site_radius_km;
  if (!radius) {
    return refuse(errc::usage_wrong, "--site-location",
                  "Expected a radius in whole km, up to 20038, not " + argument->parts[2]);
  }
  return Site{argument->name, place, *radius};
}

Outcome<std::vector<ListeningBeacon>> parse_beacons(const std::vector<std::string>& texts,
                                                    const std::string& charter) {
  std::vector<Byte> encoded;
  order::Charter known;
  if (!charter.empty()) {
    DAYMARK_TRY(encoded, read_file(charter, order::charter_size_max));
    DAYMARK_TRY(known, about(order::parse_charter(encoded), charter));
  }
  std::vector<ListeningBeacon> out;
  for (const std::string& text : texts) {
    const std::optional<NamedParts> argument = split_argument(text);
    const std::size_t count = argument ? argument->parts.size() : 0;
    const bool is_chartered = count == 1 && !charter.empty();
    if (!is_chartered && count != 3) {
      return refuse(
          errc::usage_wrong, "--beacon",
          "Expected KEY.pub=LAT,LON,HOST:PORT, or NAME=HOST:PORT with --charter, not " + text);
    }
    DAYMARK_TRY(ListeningBeacon one, is_chartered ? beacon_from_charter(*argument, known)
                                                  : beacon_from_key_file(*argument));
    out.push_back(std::move(one));
  }
  return out;
}

}  // namespace daymark::stocktake
