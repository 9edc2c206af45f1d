// Reads the fields that forms, answers files and manifests have in common.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "daymark/base/json.h"
#include "daymark/base/phrase.h"

namespace daymark::dossier::internal {

inline constexpr std::string_view answers_format = "daymark answers v2";

/// In the order of Language.
inline constexpr std::array<std::string_view, 3> language_tags{"en", "zh-Hans", "zh-Hant"};

/// Parses JSON in UTF-8 or UTF-16. All errors, even those of syntax, have the code of `file`.
[[nodiscard]] Outcome<JsonDocument> parse_document(std::string_view text, const JsonFile& file);

/// Checks that the field "format" is `format`.
[[nodiscard]] Outcome<void> check_format(const JsonNode& object, std::string_view format);

enum class Presence : bool { optional, required };

/// Reads text that is not empty and has no control characters except newlines. An optional field
/// that is missing gives an empty string.
[[nodiscard]] Outcome<std::string> checked_text_field(const JsonNode& object, std::string_view name,
                                                      Presence presence = Presence::required);

/// Reads one text for all languages, or an object with the fields en, zh-Hans and zh-Hant.
[[nodiscard]] Outcome<Translated> translated_field(const JsonNode& object, std::string_view name,
                                                   Presence presence = Presence::required);

/// Reads the field "date", such as "2026-01-15".
[[nodiscard]] Outcome<std::string> date_field(const JsonNode& object);

}  // namespace daymark::dossier::internal
