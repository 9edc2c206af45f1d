#include <algorithm>
#include <optional>
#include <sstream>

#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/dossier/exhibit.h"
#include "daymark/dossier/fields_internal.h"
#include "daymark/evidence/evidence_text_internal.h"

namespace daymark::dossier::internal {

Outcome<JsonDocument> parse_document(std::string_view text, const JsonFile& file) {
  const std::string plain = evidence::plain_text(bytes_of(text));
  Outcome<JsonDocument> out = JsonDocument::parse(plain, file);
  if (out) return out;
  // The parser's message would not help someone whose editor saved the file as GBK or Big5.
  std::istringstream lines(plain);
  std::string line;
  for (std::size_t number = 1; std::getline(lines, line); ++number) {
    if (is_valid_utf8(line)) continue;
    return refuse(file.code, file.name,
                  fmt::format("line {} is not UTF-8: save the file as UTF-8", number));
  }
  // The parser quotes the bytes up to the error, which can end within a character.
  return refuse(file.code, file.name, sanitise(out.error().detail));
}

Outcome<void> check_format(const JsonNode& object, std::string_view format) {
  DAYMARK_TRY(const JsonNode field, object.at("format"));
  if (!field.is(format)) return field.invalid(fmt::format("must be \"{}\"", format));
  return {};
}

Outcome<std::string> checked_text_field(const JsonNode& object, std::string_view name,
                                        Presence presence) {
  constexpr std::size_t bytes_max = 8192;
  if (presence == Presence::optional && !object.has(name)) return std::string();
  DAYMARK_TRY(const JsonNode field, object.at(name));
  DAYMARK_TRY(std::string out, field.text());
  if (out.empty()) return field.invalid("is empty");
  if (out.size() > bytes_max)
    return field.invalid(fmt::format("is longer than {} bytes", bytes_max));
  // JsonNode::plain_text() also rejects direction marks, which submitted answers may contain.
  const auto is_control = [](char c) { return (c >= 0 && c < ' ' && c != '\n') || c == 0x7F; };
  if (std::ranges::any_of(out, is_control)) return field.invalid("contains control characters");
  return out;
}

Outcome<Translated> translated_field(const JsonNode& object, std::string_view name,
                                     Presence presence) {
  const std::optional<JsonNode> field = object.find(name);
  if (!field || !field->is_object()) {
    DAYMARK_TRY(const std::string text, checked_text_field(object, name, presence));
    return in_every_language(text);
  }
  const auto& tags = language_tags;
  Translated out;
  for (std::size_t i = 0; i < tags.size(); ++i) {
    if (!field->has(tags.at(i))) {
      return field->error(fmt::format(
          "\"{}.{}\" is missing: give en, zh-Hans and zh-Hant, or one text for all languages", name,
          tags.at(i)));
    }
    DAYMARK_TRY(out.at(i), checked_text_field(*field, tags.at(i)));
  }
  DAYMARK_CHECK(field->has_only(tags));
  return out;
}

Outcome<std::string> date_field(const JsonNode& object) {
  constexpr std::size_t date_size = 10;
  DAYMARK_TRY(std::string out, checked_text_field(object, "date"));
  if (out.size() == date_size && from_rfc3339(out + "T00:00:00Z")) return out;
  return object.error("\"date\" must be a date such as 2026-01-15, not " + out);
}

}  // namespace daymark::dossier::internal
