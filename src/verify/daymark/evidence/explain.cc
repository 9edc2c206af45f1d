#include "daymark/evidence/explain.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/encode.h"
#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/governor/governor_explain.h"
#include "daymark/evidence/nvidia/rim.h"
#include "daymark/evidence/nvidia/spdm_report.h"
#include "daymark/evidence/pki/ocsp.h"
#include "daymark/evidence/tokens/token_verdict.h"
#include "daymark/evidence/tpm/tpm_activation.h"
#include "daymark/evidence/tpm/tpm_explain.h"

namespace daymark::evidence {

namespace {

void add_line(Explanation& out, std::string name, std::string value) {
  out.fields.push_back({0, 0, std::move(name), std::move(value)});
}

std::string measurement_words(const RimMeasurement& one) {
  std::string out = one.active ? "active" : "inactive";
  for (const std::string& value : one.alternatives)
    out += " " + value;
  if (one.minimum) out += fmt::format(" security version {} or higher", *one.minimum);
  return out;
}

std::string measurement_name(const RimMeasurement& one) {
  if (one.minimum) {
    return fmt::format("index {} (opaque {}) {}", one.index, one.index - opaque_index_base,
                       one.name);
  }
  return fmt::format("index {} (block {}) {}", one.index, one.index + 1, one.name);
}

/// True for a CBOR map or array. Neither text nor any other supported format starts with such a
/// byte.
bool is_bare_cbor(ByteView content) {
  return !content.empty() && content.front() >= 0x80 && content.front() < 0xC0;
}

std::string status_words(const OcspSingle& one) {
  std::string out = "unknown";
  if (one.status == OcspStatus::good) out = "good";
  if (one.status == OcspStatus::revoked) {
    out = fmt::format("revoked at {}", to_rfc3339(*one.revoked_at));
    if (one.reason) out += fmt::format(", reason {}", *one.reason);
    if (one.reason == certificate_hold) out += " (on hold)";
  }
  out += fmt::format("; from {}", to_rfc3339(one.this_update));
  return one.next_update ? out + fmt::format(" until {}", to_rfc3339(*one.next_update)) : out;
}

}  // namespace

Result<Explanation> explain_rim(ByteView text) {
  DAYMARK_TRY(const RimContent content, read_rim(text));
  Explanation out{"NVIDIA reference values", "line", {}};
  add_line(out, "tag", content.tag_id);
  add_line(out, "made by", content.manufacturer);
  add_line(out, "product", content.product);
  add_line(out, "edition", content.edition);
  add_line(out, "version", content.version);
  for (const RimMeasurement& one : content.measurements) {
    out.fields.push_back({one.line, 0, measurement_name(one), measurement_words(one)});
  }
  for (std::size_t i = 0; i < content.certificates.size(); ++i) {
    add_line(out, fmt::format("certificate {}", i),
             fmt::format("{} bytes of DER", content.certificates[i].size()));
  }
  return out;
}

Result<Explanation> explain_ocsp(ByteView der) {
  DAYMARK_TRY(const OcspAnswer answer, parse_ocsp(der));
  Explanation out{"OCSP answer", "", {}};
  add_line(out, answer.responder_key ? "responder's key (SHA-1)" : "responder's name (DER)",
           to_hex(answer.responder_key ? *answer.responder_key : *answer.responder_name));
  add_line(out, "produced at", to_rfc3339(answer.produced_at));
  for (const OcspSingle& one : answer.statuses) {
    add_line(out, fmt::format("certificate {}", to_hex(one.id.serial)), status_words(one));
    add_line(out, "  named by", one.id.uses_sha384() ? "SHA-384" : "a hash other than SHA-384");
    add_line(out, "  issuer's name", to_hex(one.id.issuer_name_hash));
    add_line(out, "  issuer's key", to_hex(one.id.issuer_key_hash));
  }
  add_line(out, "nonce", answer.nonce ? to_hex(*answer.nonce) : "none");
  add_line(out, "certificates of the responder", fmt::format("{}", answer.certificates.size()));
  return out;
}

Result<Explanation> explain_any(ByteView content) {
  if (is_tpm_activation(content)) return explain_tpm_activation(content);
  if (is_governor_eat(content)) return explain_governor(content);
  if (is_token_file(content)) return explain_token(content);
  if (auto statement = explain_tpm_any(content)) return *std::move(statement);
  if (is_bare_cbor(content)) return explain_token(content);
  std::string text;
  for (const char c : text_of(content)) {
    if (c != '\n' && c != '\r' && c != ' ' && c != '\t') text += c;
  }
  if (text.starts_with('<')) return explain_rim(content);
  if (text.starts_with("11e0") || text.starts_with("11E0")) {
    DAYMARK_TRY(const auto report, from_hex(text));
    return explain_report(report);
  }
  if (text.starts_with('\x11')) return explain_report(content);
  if (text.starts_with('0')) return explain_ocsp(content);
  const auto der = from_base64(text);
  if (!der) return fail(errc::evidence_form);
  return explain_ocsp(*der);
}

std::string explanation_text(const Explanation& explanation) {
  const TextColumn offset{Align::right, 6};
  const TextColumn size{Align::right, 4, 1};
  const TextColumn line{Align::right, 4};
  std::vector<TextColumn> columns;
  if (explanation.place == "offset") columns = {offset, size};
  if (explanation.place == "line") columns = {line};
  TextTable table(columns);
  for (const ExplainedField& field : explanation.fields) {
    std::vector<std::string> row{std::to_string(field.place), std::to_string(field.size)};
    row.resize(columns.size());
    row.push_back(fmt::format("{}: {}", field.name, field.value));
    table.add_row(std::move(row));
  }
  return fmt::format("{} (not verified)\n{}", explanation.kind, table.str());
}

std::string explanation_json(const Explanation& explanation) {
  auto fields = nlohmann::ordered_json::array();
  for (const ExplainedField& field : explanation.fields) {
    nlohmann::ordered_json one;
    if (!explanation.place.empty()) one[std::string(explanation.place)] = field.place;
    if (explanation.place == "offset") one["size"] = field.size;
    one["name"] = field.name;
    one["value"] = field.value;
    fields.push_back(std::move(one));
  }
  const nlohmann::ordered_json out{
      {"kind", explanation.kind}, {"verified", false}, {"fields", std::move(fields)}};
  return print_json(out, 2);
}

}  // namespace daymark::evidence
