#include <algorithm>
#include <bit>
#include <charconv>
#include <optional>

#include "daymark/base/encode.h"
#include "daymark/base/input/table_reader.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/tpm/pcr_values_internal.h"
#include "daymark/evidence/tpm/tpm_fields_internal.h"
#include "daymark/evidence/tpm/tpm_quote_file.h"
#include "daymark/evidence/tpm/tpm_structures.h"

namespace daymark::evidence {

namespace {

std::unexpected<Error> bad_text() {
  return fail(errc::pcr_values_form, field::tpm_pcr);
}

/// "sha256:" opens a bank, "7 : 0x12…" is a value; what else these tools print is skipped.
class PrintedBanks {
 public:
  Result<void> take_line(std::string_view line) {
    const std::size_t colon = line.find(':');
    if (colon == std::string_view::npos) return ok();
    const std::string_view name = trimmed(line.substr(0, colon));
    const std::string_view value = trimmed(line.substr(colon + 1));
    const std::optional<unsigned> pcr = pcr_in(name);
    if (pcr) return take_value(*pcr, value);
    bank_ = value.empty() ? bank_of_name(name) : std::uint16_t{0};
    return ok();
  }

  [[nodiscard]] const PcrBanks& banks() const { return banks_; }

 private:
  static std::optional<unsigned> pcr_in(std::string_view name) {
    unsigned out = 0;
    const auto [end, problem] = std::from_chars(name.data(), name.data() + name.size(), out);
    const bool is_number = problem == std::errc() && end == name.data() + name.size();
    return is_number ? std::optional(out) : std::nullopt;
  }

  Result<void> take_value(unsigned pcr, std::string_view value) {
    const auto digest = from_any_hex(value);
    const bool fits = bank_ != 0 && pcr < pcr_count && digest &&
                      digest->size() == tpm_hash_size(bank_) && !banks_[bank_].contains(pcr);
    if (!fits) return bad_text();
    banks_[bank_].emplace(pcr, *digest);
    return ok();
  }

  PcrBanks banks_;
  std::uint16_t bank_ = 0;
};

/// Whether this is text with names and values.
bool is_printed_text(std::string_view text) {
  const auto printed = [](char c) { return (c >= ' ' && c <= '~') || c == '\n' || c == '\r'; };
  return text.contains(':') && std::ranges::all_of(text, printed);
}

/// What `tpm2_pcrread` prints: "sha256:", and below it "7 : 0x…". Errors: errc::pcr_values_form.
Result<PcrBanks> printed_pcr_values(std::string_view text) {
  PrintedBanks out;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    DAYMARK_CHECK(out.take_line(text.substr(0, end)));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return out.banks().empty() ? Result<PcrBanks>(bad_text()) : out.banks();
}

using nlohmann::json;

// The serialized form of tpm2-tools: its structures as they lie in memory, little-endian.
// TPML_PCR_SELECTION, the number of lists, then TPML_DIGEST after TPML_DIGEST.
constexpr std::size_t selection_size = 132;
constexpr std::size_t digest_list_size = 532;
constexpr std::size_t digests_in_list = 8;
constexpr std::size_t digest_room = 64;

std::unexpected<Error> bad_values() {
  return fail(errc::pcr_values_form, field::tpm_pcr);
}

/// The selections of a quote that are not empty.
Result<std::vector<PcrSelection>> selected_banks(ByteView attest) {
  if (attest.empty()) return bad_values();
  DAYMARK_TRY(const TpmsAttest parsed, parse_tpms_attest(attest));
  const auto* const quote = std::get_if<TpmsQuote>(&parsed.info);
  if (quote == nullptr) return bad_values();
  std::vector<PcrSelection> out = quote->banks;
  std::erase_if(out, [](const PcrSelection& bank) { return bank.mask == 0; });
  return out;
}

std::size_t pcrs_in(std::span<const PcrSelection> banks) {
  std::size_t out = 0;
  for (const PcrSelection& bank : banks)
    out += static_cast<std::size_t>(std::popcount(bank.mask));
  return out;
}

/// Assigns the values to the selected PCRs in order. There must be pcrs_in() values.
PcrBanks spread(std::span<const std::vector<Byte>> values, std::span<const PcrSelection> banks) {
  PcrBanks out;
  std::size_t next = 0;
  for (const PcrSelection& bank : banks) {
    for (unsigned pcr = 0; pcr < pcr_count; ++pcr) {
      if ((bank.mask >> pcr & 1U) != 0) out[bank.hash].emplace(pcr, values[next++]);
    }
  }
  return out;
}

bool fit_their_banks(const PcrBanks& banks) {
  return std::ranges::all_of(banks, [](const auto& bank) {
    return std::ranges::all_of(bank.second, [&](const auto& value) {
      return value.second.size() == tpm_hash_size(bank.first);
    });
  });
}

/// One selection of a serialized file.
PcrSelection read_serialized_bank(LittleEndianFields& in) {
  PcrSelection out;
  out.hash = in.number<std::uint16_t>();
  (void)in.number<std::uint8_t>();  // bytes of the bitmap that count; the others are 0
  out.mask = in.number<std::uint32_t>();
  (void)in.take(1);  // to an even address
  return out;
}

Result<std::vector<PcrSelection>> read_serialized_banks(ByteView selection) {
  LittleEndianFields in(selection);
  const auto count = in.number<std::uint32_t>();
  if (count == 0 || count > pcr_banks_max) return bad_values();
  std::vector<PcrSelection> out;
  for (std::uint32_t i = 0; i < count; ++i) {
    out.push_back(read_serialized_bank(in));
    if (in.broken() || out.back().mask >> pcr_count != 0) return bad_values();
  }
  return out;
}

/// One list of at most eight digests.
Result<void> read_digest_list(ByteView list, std::vector<std::vector<Byte>>& out) {
  LittleEndianFields in(list);
  const auto count = in.number<std::uint32_t>();
  if (count > digests_in_list) return bad_values();
  for (std::uint32_t i = 0; i < count; ++i) {
    const auto size = in.number<std::uint16_t>();
    const ByteView room = in.take(digest_room);
    if (size > room.size()) return bad_values();
    out.emplace_back(room.begin(), room.begin() + size);
  }
  return ok();
}

bool is_serialized(ByteView content) {
  constexpr std::size_t head = selection_size + sizeof(std::uint32_t);
  if (content.size() < head) return false;
  LittleEndianFields in(content.subspan(selection_size));
  return content.size() - head == std::uint64_t{in.number<std::uint32_t>()} * digest_list_size;
}

Result<PcrBanks> serialized_values(ByteView content) {
  DAYMARK_TRY(const auto banks, read_serialized_banks(content.first(selection_size)));
  std::vector<std::vector<Byte>> values;
  for (std::size_t at = selection_size + sizeof(std::uint32_t); at < content.size();
       at += digest_list_size) {
    DAYMARK_CHECK(read_digest_list(content.subspan(at, digest_list_size), values));
  }
  if (values.size() != pcrs_in(banks)) return fail(errc::pcr_values_count, field::tpm_pcr);
  PcrBanks out = spread(values, banks);
  return fit_their_banks(out) ? Result<PcrBanks>(std::move(out)) : bad_values();
}

/// Reads concatenated digests, each of its bank's size.
Result<PcrBanks> bare_values(ByteView content, ByteView attest) {
  DAYMARK_TRY(const auto banks, selected_banks(attest));
  std::vector<std::vector<Byte>> values;
  const auto cut = [&](std::uint16_t hash, std::size_t count) {
    const std::size_t size = tpm_hash_size(hash);
    for (; count > 0 && size != 0 && content.size() >= size; --count) {
      values.emplace_back(content.begin(), content.begin() + static_cast<std::ptrdiff_t>(size));
      content = content.subspan(size);
    }
  };
  for (const PcrSelection& bank : banks)
    cut(bank.hash, static_cast<std::size_t>(std::popcount(bank.mask)));
  if (banks.size() == 1) cut(banks.front().hash, pcr_count - values.size());
  return content.empty() ? number_pcr_values(values, attest) : bad_values();
}

Result<PcrValues> values_of_bank(const json& bank, std::uint16_t hash) {
  if (!bank.is_object() || hash == 0) return bad_values();
  PcrValues out;
  for (const auto& [name, value] : bank.items()) {
    unsigned pcr = pcr_count;
    const auto [end, problem] = std::from_chars(name.data(), name.data() + name.size(), pcr);
    const bool number =
        problem == std::errc() && end == name.data() + name.size() && std::to_string(pcr) == name;
    if (!number || pcr >= pcr_count || !value.is_string()) return bad_values();
    auto bytes = from_any_hex(value.get_ref<const std::string&>());
    if (!bytes || bytes->size() != tpm_hash_size(hash)) return bad_values();
    out.emplace(pcr, *std::move(bytes));
  }
  return out;
}

Result<PcrBanks> json_values(std::string_view text) {
  DAYMARK_TRY(const json all, parse_json(text));
  // The "banks" wrapper is optional.
  const json& banks = all.contains("banks") ? all.at("banks") : all;
  if (!banks.is_object() || banks.empty()) return bad_values();
  PcrBanks out;
  for (const auto& [name, bank] : banks.items()) {
    const std::uint16_t hash = bank_of_name(name);
    if (out.contains(hash)) return bad_values();
    DAYMARK_TRY(out[hash], values_of_bank(bank, hash));
  }
  return out;
}

}  // namespace

std::uint16_t bank_of_name(std::string_view name) {
  std::string plain = ascii_upper(name);
  std::erase(plain, '-');
  if (plain == "SHA1") return tpm_alg::sha1;
  if (plain == "SHA256") return tpm_alg::sha256;
  if (plain == "SHA384") return tpm_alg::sha384;
  return plain == "SHA512" ? tpm_alg::sha512 : std::uint16_t{0};
}

bool begins_json(ByteView content) {
  const auto first = std::ranges::find_if(
      content, [](Byte c) { return c != ' ' && c != '\t' && c != '\r' && c != '\n'; });
  return first != content.end() && *first == '{';
}

Result<PcrBanks> number_pcr_values(std::span<const std::vector<Byte>> values, ByteView attest) {
  DAYMARK_TRY(auto banks, selected_banks(attest));
  // A whole bank is accepted too. The quote's selection decides which values count.
  if (banks.size() == 1 && values.size() == pcr_count) banks.front().mask = (1U << pcr_count) - 1;
  if (values.size() != pcrs_in(banks)) return fail(errc::pcr_values_count, field::tpm_pcr);
  return spread(values, banks);
}

Result<PcrBanks> parse_pcr_values(ByteView content, ByteView attest) {
  if (content.empty()) return fail(errc::tpm_part_empty, field::tpm_pcr);
  if (content.size() > pcr_file_max) return bad_values();
  const std::string text = plain_text(content);
  if (begins_json(bytes_of(text))) return json_values(text);
  if (is_printed_text(text)) return printed_pcr_values(text);
  return is_serialized(content) ? serialized_values(content) : bare_values(content, attest);
}

}  // namespace daymark::evidence
