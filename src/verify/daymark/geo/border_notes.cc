#include <filesystem>

#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/geo/margin.h"

namespace daymark::geo {

namespace {

Outcome<void> read_margins(const JsonNode& root, BorderNotes& out) {
  DAYMARK_CHECK(root.has_only({"outer_km", "inner_km", "outlying"}));
  DAYMARK_TRY(const JsonNode outer, root.at("outer_km"));
  DAYMARK_TRY(out.outer_margin_km, outer.real(0, 100));
  DAYMARK_TRY(const JsonNode inner, root.at("inner_km"));
  DAYMARK_TRY(out.inner_margin_km, inner.real(0, 100));
  const auto outlying = root.find("outlying");
  if (!outlying) return {};
  DAYMARK_TRY(const auto countries, outlying->fields());
  for (const auto& [code, list] : countries) {
    DAYMARK_TRY(const auto texts, list.texts());
    for (const std::string& text : texts) {
      const Result<LatLon> place = LatLon::parse(text);
      if (!place) return list.invalid("has an item that is not LAT,LON");
      out.outlying[ascii_upper(code)].push_back(*place);
    }
  }
  return {};
}

Outcome<void> read_groups(const JsonNode& root, BorderNotes& out) {
  DAYMARK_TRY(const auto groups, root.fields());
  for (const auto& [name, codes] : groups) {
    DAYMARK_TRY(out.groups[ascii_upper(name)], codes.texts());
  }
  return {};
}

}  // namespace

Outcome<BorderNotes> load_border_notes(const std::string& borders_file) {
  constexpr std::size_t size_max = 1UL << 20;
  BorderNotes out;
  for (const auto& [extension, read] :
       {std::pair(".margins.json", &read_margins), std::pair(".groups.json", &read_groups)}) {
    const std::string path = std::filesystem::path(borders_file).replace_extension(extension);
    if (std::error_code error; !std::filesystem::exists(path, error) && !error) continue;
    DAYMARK_TRY(const std::string text, read_text(path, size_max));
    DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {path}));
    DAYMARK_CHECK(read(document.root(), out));
  }
  return out;
}

}  // namespace daymark::geo
