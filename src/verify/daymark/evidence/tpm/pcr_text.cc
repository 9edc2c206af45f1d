// PCR values as `tpm2_pcrread` and `tpm2_quote` print them for people.
#include <algorithm>
#include <charconv>
#include <optional>

#include "daymark/base/encode.h"
#include "daymark/base/input/table_reader.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/tpm/pcr_values_internal.h"
#include "daymark/evidence/tpm/tpm_structures.h"

namespace daymark::evidence {

namespace {

std::unexpected<Error> bad_text() {
  return fail(errc::pcr_values_form, field::tpm_pcr);
}

/// "sha256:" opens a bank, "7 : 0x12…" is a value; what else these tools print is passed over.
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

}  // namespace

bool is_printed_text(std::string_view text) {
  const auto printed = [](char c) { return (c >= ' ' && c <= '~') || c == '\n' || c == '\r'; };
  return text.contains(':') && std::ranges::all_of(text, printed);
}

Result<PcrBanks> printed_pcr_values(std::string_view text) {
  PrintedBanks out;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    DAYMARK_CHECK(out.take_line(text.substr(0, end)));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return out.banks().empty() ? Result<PcrBanks>(bad_text()) : out.banks();
}

}  // namespace daymark::evidence
