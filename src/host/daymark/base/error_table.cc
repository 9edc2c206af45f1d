#include "daymark/base/error_table.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/text.h"

namespace daymark {

namespace {

struct FieldEntry {
  FieldId id;
  std::string_view label;
};

constexpr auto make_entries() {
  // The literals carry their lengths. Counting them would exceed the compiler's limit of steps.
  using std::string_view_literals::operator""sv;
  return std::to_array<ErrorEntry>({
#define DAYMARK_ERROR(number, name, english, simplified, traditional) \
  {Errc{number}, #name ""sv, english ""sv, simplified ""sv, traditional ""sv},
#define DAYMARK_FIELD(number, name, label)
#include "daymark/base/errors/all.inc"
#undef DAYMARK_ERROR
#undef DAYMARK_FIELD
  });
}

constexpr auto make_fields() {
  return std::to_array<FieldEntry>({
#define DAYMARK_ERROR(number, name, english, simplified, traditional)
#define DAYMARK_FIELD(number, name, label) {FieldId{number}, label},
#include "daymark/base/errors/all.inc"
#undef DAYMARK_ERROR
#undef DAYMARK_FIELD
  });
}

constexpr SanitiseOptions keep_layout{.keep = "\n\t"};

/// The offset of these errors is a position in a binary file. A name that ends in "_" is a prefix.
constexpr auto binary_errors = std::to_array<std::string_view>({"bundle_malformed",
                                                                "cbor_",
                                                                "charter_malformed",
                                                                "compute_answer_form",
                                                                "compute_form",
                                                                "corim_",
                                                                "cose_",
                                                                "egress_record",
                                                                "leaf_malformed",
                                                                "mesh_malformed",
                                                                "order_content",
                                                                "order_malformed",
                                                                "quote_",
                                                                "receipt_malformed",
                                                                "report_",
                                                                "spdm_",
                                                                "stocktake_form",
                                                                "tile_malformed",
                                                                "token_claim",
                                                                "tpm_structure",
                                                                "tpmlog_"});

/// The offset that comes with these fields numbers an item, such as a PCR or a line.
struct NumberedField {
  std::string_view label;
  std::string_view item;
  std::uint32_t added = 0;  ///< 1 if the code counts from 0 and people count from 1.
};

constexpr auto numbered_fields = std::to_array<NumberedField>({
    {"PCR", "PCR"},
    {"reference index", "index"},
    {"line of the reference values", "line"},
    {"line", "line"},
    {"entry", "entry"},
    {"opened row", "opened row", 1},
});

/// Where the error is, for example "PCR 7" or "nonce, byte 12". It is empty if nothing is known.
std::string position_of(const Error& error) {
  const std::string_view name = entry_of(error.code).name;
  const std::string_view label = label_of(error.field);
  const auto numbered = std::ranges::find(numbered_fields, label, &NumberedField::label);
  const bool has_number = (error.offset != 0 || label == "PCR") && name != "compute_answer_form" &&
                          name != "locate_table_size";
  if (numbered != numbered_fields.end() && has_number)
    return fmt::format("{} {}", numbered->item, error.offset + numbered->added);
  const bool in_binary = std::ranges::any_of(binary_errors, [&](std::string_view listed) {
    return listed.ends_with('_') ? name.starts_with(listed) : name == listed;
  });
  if (in_binary && !label.empty()) return fmt::format("{}, byte {}", label, error.offset);
  if (name.starts_with("chain_") && name != "chain_pem" && error.offset > 0)
    return fmt::format("certificate {}", error.offset + 1);
  const bool adds_nothing = label.empty() || entry_of(error.code).english.contains(label) ||
                            name == "order_quorum" || label == "standing";
  return adds_nothing ? "" : fmt::format("field: {}", label);
}

/// The sentence of these errors is generic and their detail is a whole explanation, so the detail
/// is enough for a reader who knows its language.
bool detail_suffices(const Failure& failure, Language language) {
  const std::string_view name = entry_of(failure.error.code).name;
  constexpr auto generic =
      std::to_array<std::string_view>({"usage_wrong", "authority_refused", "order_quorum",
                                       "order_signer_unknown", "installation_port"});
  if (std::ranges::find(generic, name) == generic.end()) return false;
  const auto is_translated = [](char c) { return static_cast<unsigned char>(c) >= 0xE4; };
  return !failure.detail.empty() &&
         (language == Language::english || std::ranges::any_of(failure.detail, is_translated));
}

constexpr auto entries = make_entries();
constexpr auto fields = make_fields();

static_assert(std::ranges::is_sorted(entries, {}, &ErrorEntry::code));
static_assert(std::ranges::adjacent_find(entries, {}, &ErrorEntry::code) == entries.end());
static_assert(std::ranges::is_sorted(fields, {}, &FieldEntry::id));
static_assert(std::ranges::adjacent_find(fields, {}, &FieldEntry::id) == fields.end());

}  // namespace

std::span<const ErrorEntry> error_table() {
  return entries;
}

const ErrorEntry& entry_of(Errc code) {
  const auto found = std::ranges::lower_bound(entries, code, {}, &ErrorEntry::code);
  return found != entries.end() && found->code == code ? *found : entries.front();
}

std::string_view label_of(FieldId field) {
  const auto found = std::ranges::lower_bound(fields, field, {}, &FieldEntry::id);
  return found != fields.end() && found->id == field ? found->label : std::string_view{};
}

std::string_view sentence(Errc code, Language language) {
  const ErrorEntry& entry = entry_of(code);
  switch (language) {
    case Language::simplified_chinese: return entry.simplified_chinese;
    case Language::traditional_chinese: return entry.traditional_chinese;
    case Language::english: break;
  }
  return entry.english;
}

std::string describe(const Failure& failure, Language language) {
  std::string out;
  if (!failure.subject.empty()) out += failure.subject + ": ";
  if (detail_suffices(failure, language)) {
    const bool names_subject =
        failure.detail.starts_with(failure.subject + " ") || failure.subject == "daymark";
    return sanitise(names_subject ? failure.detail : out + failure.detail, keep_layout);
  }
  out += sentence(failure.error.code, language);
  if (const std::string position = position_of(failure.error); !position.empty())
    out += fmt::format(" ({})", position);
  // A server's refusal may only repeat the sentence.
  const bool repeats = failure.detail.ends_with(sentence(failure.error.code, language));
  // A detail that begins with a line break is a list below the sentence.
  if (failure.detail.starts_with('\n')) return sanitise(out + failure.detail, keep_layout);
  if (!failure.detail.empty() && !repeats) out += fmt::format(" [{}]", failure.detail);
  return sanitise(out, keep_layout);
}

Language language_of(std::string_view tag) {
  if (!tag.starts_with("zh")) return Language::english;
  const bool traditional =
      tag.contains("Hant") || tag.contains("TW") || tag.contains("HK") || tag.contains("MO");
  return traditional ? Language::traditional_chinese : Language::simplified_chinese;
}

}  // namespace daymark
