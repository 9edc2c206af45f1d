// Verifies a bundle by the C++ libraries, and reads a place: consumer BUNDLE FINGERPRINT PLACE
#include <cstdio>
#include <string>
#include <type_traits>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/bundle/verify.h"
#include "daymark/geo/errors.h"
#include "daymark/geo/lat_lon.h"
#include "daymark/outflow/record.h"

// This header, its namespace, its type and its CMake target all have new names since their release.
static_assert(std::is_enum_v<daymark::outflow::Way>);

int main(int count, char** arguments) {
  if (count != 4) return 2;
  const auto bytes = daymark::read_file(arguments[1]);
  const auto trusted = daymark::from_hex_fixed<32>(arguments[2]);
  const auto place = daymark::geo::LatLon::parse(arguments[3]);
  if (!bytes || !trusted) return 3;
  const auto verdict = daymark::bundle::verify_bundle(*bytes, *trusted);
  const bool refused = !place && place.error().code == daymark::errc::place_malformed;
  std::printf("%s, %s\n", std::string(name_of(verdict.result)).c_str(),
              refused ? "no place" : "a place");
  return verdict.result == daymark::bundle::BundleResult::verified ? 0 : 1;
}
