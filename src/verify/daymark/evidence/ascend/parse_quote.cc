#include "daymark/evidence/ascend/parse_quote.h"

#include <algorithm>

#include "daymark/base/json.h"
#include "daymark/evidence/ascend/errors.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/tpm/tpm_attest.h"
#include "daymark/evidence/tpm/tpm_fields_internal.h"
#include "daymark/evidence/tpm/tpm_public.h"
#include "daymark/evidence/tpm/tpm_structures.h"

namespace daymark::evidence {

namespace {

Outcome<std::vector<Byte>> ascend_base64_field(const JsonNode& object, std::string_view name) {
  DAYMARK_TRY(const JsonNode node, object.at(name));
  DAYMARK_TRY(const std::string text, node.text());
  auto bytes = from_any_base64(text);
  if (!bytes) return node.invalid("is not base64");
  return *std::move(bytes);
}

Outcome<PcrValues> parse_ascend_pcrs(const JsonNode& bank) {
  const auto hash = bank.find("hash_alg");
  if (hash && !hash->is("sha256")) return hash->must_be("sha256");
  DAYMARK_TRY(const JsonNode list, bank.at("pcr_values"));
  DAYMARK_TRY(const auto items, list.items(pcr_count));
  PcrValues out;
  for (const JsonNode& item : items) {
    DAYMARK_TRY(const JsonNode index, item.at("pcr_index"));
    DAYMARK_TRY(const JsonNode value, item.at("pcr_value"));
    DAYMARK_TRY(const unsigned number, index.number(0, pcr_count - 1));
    DAYMARK_TRY(const Digest digest, value.bytes<sizeof(Digest)>());
    if (out.contains(number)) return index.invalid("is repeated");
    out[number].assign(digest.begin(), digest.end());
  }
  return out;
}

Outcome<AscendQuote> parse_ascend_json(ByteView content) {
  std::string text = plain_text(content);
  text.erase(text.find_last_not_of('\0') + 1);  // A C library may count the terminator.
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {}));
  const JsonNode root = document.root();
  DAYMARK_TRY(const JsonNode quote, root.at("quote"));
  DAYMARK_TRY(const JsonNode bank, root.at("pcrs"));
  AscendQuote out;
  DAYMARK_TRY(out.attest, ascend_base64_field(quote, "quote_data"));
  DAYMARK_TRY(out.signature, ascend_base64_field(quote, "signature"));
  DAYMARK_TRY(out.pcrs, parse_ascend_pcrs(bank));
  if (root.has("ak_cert")) {
    DAYMARK_TRY(out.certificate, ascend_base64_field(root, "ak_cert"));
  }
  return out;
}

/// Returns the first TPMT_SIGNATURE in `bytes`, or an empty view.
ByteView find_tpmt_signature(ByteView bytes) {
  for (; !bytes.empty(); bytes = bytes.subspan(1)) {
    TpmFields in(bytes);
    const auto scheme = in.number<std::uint16_t>();
    if (tpm_hash_size(in.number<std::uint16_t>()) == 0) continue;
    in.sized(tpmt_signature_max);
    if (scheme == tpm_alg::ecdsa) in.sized(tpmt_signature_max);
    if (parse_tpmt_signature(bytes.first(in.at()))) return bytes.first(in.at());
  }
  return {};
}

/// The layout of the buffer is not published. Searching it is safe, because a verdict uses only
/// bytes that the signature covers.
Result<AscendQuote> search_ascend_buffer(ByteView buffer) {
  constexpr ByteArray<4> magic{0xFF, 'T', 'C', 'G'};
  const auto start =
      static_cast<std::size_t>(std::ranges::search(buffer, magic).begin() - buffer.begin());
  ByteView attest = buffer.subspan(start, std::min(buffer.size() - start, tpms_attest_max));
  if (const auto parsed = parse_tpms_attest(attest); !parsed) {
    if (parsed.error().code != errc::quote_trailing) return fail(errc::ascend_format);
    attest = attest.first(parsed.error().offset);
  }
  ByteView signature = find_tpmt_signature(buffer.subspan(start + attest.size()));
  if (signature.empty()) signature = find_tpmt_signature(buffer.first(start));
  if (signature.empty()) return fail(errc::ascend_format);
  return AscendQuote{{attest.begin(), attest.end()}, {signature.begin(), signature.end()}, {}, {}};
}

}  // namespace

bool is_ascend_json(ByteView content) {
  if (content.size() > ascend_evidence_max) return false;
  const std::string text = plain_text(content);
  return text.contains("\"quote_data\"") && text.contains("\"pcr_values\"");
}

Outcome<AscendQuote> parse_ascend_quote(ByteView content) {
  if (content.size() > ascend_evidence_max) return refuse(errc::ascend_format, "");
  if (!is_ascend_json(content)) return about(search_ascend_buffer(content), "");
  auto quote = parse_ascend_json(content);
  if (!quote) return refuse(errc::ascend_format, "", quote.error().detail);
  return quote;
}

}  // namespace daymark::evidence
