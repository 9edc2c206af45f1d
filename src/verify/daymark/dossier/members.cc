#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/json_internal.h"
#include "daymark/base/time.h"
#include "daymark/dossier/members_internal.h"
#include "daymark/evidence/evidence_text_internal.h"

namespace daymark::dossier::internal {

namespace {

constexpr std::array<const char*, 3> language_names{"en", "zh-Hans", "zh-Hant"};

/// Text of a page: line feeds and tabs are all that it may hold besides characters.
bool is_plain(std::string_view text) {
  return std::ranges::none_of(text,
                              [](char c) { return (c >= 0 && c < ' ' && c != '\n') || c == 0x7F; });
}

/// Why `text` is not taken for JSON, with the line.
std::string mistake_in(const std::string& text) {
  try {
    const Json whole = Json::parse(text);
  } catch (const Json::parse_error& wrong) {
    const auto end = text.begin() + static_cast<std::ptrdiff_t>(std::min(wrong.byte, text.size()));
    const auto line = std::ranges::count(text.begin(), end, '\n') + 1;
    const bool foreign = std::string_view(wrong.what()).contains("UTF-8");
    return foreign ? fmt::format("line {} is not UTF-8: save the file as UTF-8", line)
                   : fmt::format(
                         "the JSON is invalid at line {}: a comma, quote or bracket is missing or "
                         "extra",
                         line);
  }
  return "a field appears twice in one object";
}

}  // namespace

Outcome<Json> read_object(std::string_view text, const FilePlace& place) {
  const std::string plain = evidence::plain_text(bytes_of(text));
  auto document = daymark::internal::parse_json(plain);
  if (!document) return refuse(place.code, place.subject, mistake_in(plain));
  if (!document->is_object()) {
    return refuse(place.code, place.subject, "it does not begin with \"{\"");
  }
  return *std::move(document);
}

std::unexpected<Failure> Members::refused(const std::string& words) const {
  return refuse(place_.code, place_.subject, where_.empty() ? words : where_ + ": " + words);
}

Outcome<void> Members::allow(std::span<const std::string_view> known) const {
  if (!object_.is_object()) return refused("it must be an object: {…}");
  for (const auto& [name, value] : object_.items()) {
    if (std::ranges::find(known, name) != known.end()) continue;
    return refused(fmt::format("\"{}\" is not a known field; the fields are: {}",
                               name.substr(0, 64), fmt::join(known, ", ")));
  }
  return {};
}

Outcome<std::string> Members::text_of(const Json& value, const std::string& name) const {
  if (!value.is_string()) return refused(fmt::format("\"{}\" must be text: \"…\"", name));
  const auto& text = value.get_ref<const std::string&>();
  if (text.empty()) return refused(fmt::format("\"{}\" is empty", name));
  if (text.size() > member_text_max) {
    return refused(fmt::format("\"{}\" is longer than {} bytes", name, member_text_max));
  }
  if (!is_plain(text)) return refused(fmt::format("\"{}\" contains control characters", name));
  return text;
}

Outcome<std::string> Members::text(const char* name, bool demanded) const {
  if (has(name)) return text_of(object_.at(name), name);
  if (demanded) return refused(fmt::format("\"{}\" is missing", name));
  return std::string();
}

Outcome<report::Translated> Members::words(const char* name, bool demanded) const {
  if (!has(name) || !object_.at(name).is_object()) {
    DAYMARK_TRY(const std::string one, text(name, demanded));
    return report::Translated{one, one, one};
  }
  const Json& value = object_.at(name);
  report::Translated out;
  for (std::size_t i = 0; i < language_names.size(); ++i) {
    const std::string path = fmt::format("{}.{}", name, language_names.at(i));
    if (!value.contains(language_names.at(i))) {
      return refused(
          fmt::format("\"{}\" is missing: give en, zh-Hans and zh-Hant, or one text for "
                      "all languages",
                      path));
    }
    DAYMARK_TRY(out.at(i), text_of(value.at(language_names.at(i)), path));
  }
  if (value.size() == language_names.size()) return out;
  return refused(fmt::format("\"{}\" has fields other than en, zh-Hans and zh-Hant", name));
}

Outcome<std::string> Members::date(const char* name) const {
  DAYMARK_TRY(std::string out, text(name));
  constexpr std::size_t day_size = 10;
  const bool good = out.size() == day_size && from_rfc3339(out + "T00:00:00Z");
  if (!good)
    return refused(fmt::format("\"{}\" must be a date such as 2026-01-15, not {}", name, out));
  return out;
}

Outcome<const Json*> Members::list(const char* name, std::size_t most) const {
  if (!has(name)) return refused(fmt::format("\"{}\" is missing", name));
  const Json& value = object_.at(name);
  if (value.is_array() && !value.empty() && value.size() <= most) return &value;
  return refused(fmt::format("\"{}\" must be a list of 1 to {}: […]", name, most));
}

}  // namespace daymark::dossier::internal
