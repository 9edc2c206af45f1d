#include <algorithm>
#include <charconv>

#include "daymark/base/input/cell_words.h"
#include "daymark/base/text.h"
#include "daymark/geo/errors.h"
#include "daymark/locate/cells_internal.h"

namespace daymark::locate {

bool is_plain_text(std::string_view text, std::size_t most) {
  const auto plain = [](char c) { return static_cast<unsigned char>(c) >= ' ' && c != '\x7f'; };
  return text.size() <= most && std::ranges::all_of(text, plain);
}

std::optional<double> decimal(std::string_view text) {
  double value = 0;
  const auto [stop, error] =
      std::from_chars(text.data(), text.data() + text.size(), value, std::chars_format::fixed);
  if (error != std::errc{} || stop != text.data() + text.size() || text.size() > 40)
    return std::nullopt;
  return value;
}

Outcome<geo::LatLon> place_in(const NamedTable& table, std::size_t latitude,
                              std::size_t longitude) {
  const auto degrees_north = table.number(latitude);
  const auto degrees_east = table.number(longitude);
  if (!degrees_north) return table.wrong(errc::place_malformed, field::latitude, latitude);
  if (!degrees_east) return table.wrong(errc::place_malformed, field::longitude, longitude);
  const auto place = geo::LatLon::of(*degrees_north, *degrees_east);
  if (place) return *place;
  const FieldId which = place.error().field;
  return table.wrong(errc::place_malformed, which, which == field::latitude ? latitude : longitude);
}

bool is_unanswered(std::string_view cell) {
  return is_missing_value(cell) || cell == "-1" || cell == "*" ||
         equals_ignore_case(cell, "timeout") || equals_ignore_case(cell, "timed out");
}

}  // namespace daymark::locate
