#include "daymark/evidence/tpm/tpm_quote_file.h"

#include <algorithm>
#include <array>

#include "daymark/base/encode.h"
#include "daymark/base/json.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/tpm/pcr_values_internal.h"
#include "daymark/evidence/tpm/tpm_fields_internal.h"
#include "daymark/evidence/tpm/tpm_structures.h"

namespace daymark::evidence {

namespace {

using nlohmann::json;

std::unexpected<Error> bad_file() {
  return fail(errc::quote_file_form);
}

enum class TextForm { hex, base64 };

Result<std::vector<Byte>> bytes_in(const json& object, const char* name, TextForm form) {
  const auto text = required_text_field(object, name);
  if (!text) return bad_file();
  auto bytes = form == TextForm::hex ? from_hex(*text) : from_base64(*text);
  return bytes ? std::move(bytes) : bad_file();
}

Result<PcrBanks> hex_values(const json& list, ByteView attest) {
  if (!list.is_array() || list.size() > pcr_count) return bad_file();
  std::vector<std::vector<Byte>> values;
  values.reserve(list.size());
  for (const json& one : list) {
    if (!one.is_string()) return bad_file();
    auto bytes = from_hex(one.get_ref<const std::string&>());
    if (!bytes) return bad_file();
    values.push_back(*std::move(bytes));
  }
  auto out = number_pcr_values(values, attest);
  // If the statement is malformed, its verifier reports the specific error.
  return out ? std::move(out) : Result<PcrBanks>(PcrBanks{});
}

Result<TpmQuoteEvidence> trustee_quote(const json& quote, TextForm form) {
  TpmQuoteEvidence out;
  DAYMARK_TRY(out.attest, bytes_in(quote, "message", form));
  DAYMARK_TRY(out.signature, bytes_in(quote, "signature", form));
  DAYMARK_TRY(out.pcrs, hex_values(json_field(quote, "pcrs"), out.attest));
  return out;
}

Result<TpmQuoteEvidence> trustee_file(const json& all) {
  if (!all.contains("tpm_quote")) return trustee_quote(all, TextForm::hex);
  const json& nested = json_field(all, "tpm_quote");
  if (all.contains("ak_public")) {
    DAYMARK_TRY(TpmQuoteEvidence out, trustee_quote(nested, TextForm::base64));
    DAYMARK_TRY(out.key, bytes_in(all, "ak_public", TextForm::base64));
    return out;
  }
  DAYMARK_TRY(TpmQuoteEvidence out, trustee_quote(nested, TextForm::hex));
  auto report = required_text_field(all, "hcl_report");
  if (!report) return bad_file();
  std::string& text = *report;
  std::ranges::replace(text, '-', '+');
  std::ranges::replace(text, '_', '/');
  text.append((4 - text.size() % 4) % 4, '=');
  auto bytes = from_base64(text);
  if (!bytes) return bad_file();
  out.key = *std::move(bytes);
  return out;
}

/// Numbers of Go's crypto.Hash.
std::uint16_t bank_of_go(std::uint64_t number) {
  constexpr std::array<std::uint16_t, 8> known{
      0, 0, 0, tpm_alg::sha1, 0, tpm_alg::sha256, tpm_alg::sha384, tpm_alg::sha512};
  return number < known.size() ? known.at(number) : std::uint16_t{0};
}

Result<PcrBanks> go_values(const json& list) {
  if (!list.is_array() || list.size() > 4UL * pcr_count) return bad_file();
  PcrBanks out;
  for (const json& one : list) {
    const json& index = json_field(one, "Index");
    const json& algorithm = json_field(one, "DigestAlg");
    const bool numbers = index.is_number_unsigned() && algorithm.is_number_unsigned();
    if (!numbers || index.get<std::uint64_t>() >= pcr_count) return bad_file();
    DAYMARK_TRY(auto value, bytes_in(one, "Digest", TextForm::base64));
    PcrValues& bank = out[bank_of_go(algorithm.get<std::uint64_t>())];
    if (!bank.emplace(index.get<unsigned>(), std::move(value)).second) return bad_file();
  }
  return out;
}

Result<TpmQuoteEvidence> go_file(const json& all) {
  const json& quote = json_field(all, "Quote");
  const json& log = json_field(all, "Log");
  TpmQuoteEvidence out;
  DAYMARK_TRY(out.key, bytes_in(json_field(all, "AK"), "Public", TextForm::base64));
  DAYMARK_TRY(out.attest, bytes_in(quote, "Quote", TextForm::base64));
  DAYMARK_TRY(out.signature, bytes_in(quote, "Signature", TextForm::base64));
  if (!log.contains("PCRs")) return out;
  DAYMARK_TRY(out.pcrs, go_values(json_field(log, "PCRs")));
  DAYMARK_TRY(out.event_log, bytes_in(log, "Raw", TextForm::base64));
  return out;
}

bool begins_statement(ByteView content) {
  return content.size() >= 4 && get_big_endian<std::uint32_t>(content.first<4>()) == tpm_magic;
}

}  // namespace

bool is_tpm_file(ByteView content) {
  if (begins_statement(content)) return true;
  if (!begins_json(content)) return false;
  const auto all = parse_json(text_of(content));
  return all && (all->contains("tpm_quote") || all->contains("Quote") ||
                 (all->contains("message") && all->contains("pcrs")));
}

Result<TpmQuoteEvidence> parse_tpm_file(ByteView content) {
  if (!begins_json(content)) {
    TpmQuoteEvidence out;
    out.attest.assign(content.begin(), content.end());
    return out;
  }
  DAYMARK_TRY(const json all, parse_json(text_of(content)));
  return all.contains("Quote") ? go_file(all) : trustee_file(all);
}

}  // namespace daymark::evidence
