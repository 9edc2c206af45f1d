#include "daymark/evidence/evidence_json.h"

#include <algorithm>

#include "daymark/base/text.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/nvidia/spdm_report.h"

namespace daymark::evidence {

namespace {

/// The values that apply to a report: those beside it, or else those of the objects around it.
struct ReportContext {
  const JsonValue* architecture = nullptr;
  const JsonValue* nonce = nullptr;
  const JsonValue* chain = nullptr;
  const JsonValue* list = nullptr;
  bool is_nonce_inherited = true;
};

/// A damaged report is still recognised by its member's name, or by the request at its start.
bool holds_report(const JsonValue& value) {
  constexpr std::size_t size_min = 128;
  constexpr Byte get_measurements = 0xE0;
  const bool is_named = value.key == "evidence" || value.key == "SignedMeasurements";
  if (value.is_damaged_json_with("evidence") || value.is_damaged_json_with("evidence_list"))
    return true;
  const auto bytes = value.bytes();
  if (is_named) return bytes || value.kind == JsonValue::Kind::string;
  if (!bytes || bytes->size() < size_min || bytes->front() < 0x10 || bytes->front() > 0x12)
    return false;
  return ((*bytes)[1] == get_measurements && (*bytes)[2] == 1) || parse_report(*bytes);
}

const JsonValue* chain_member(const JsonValue& object) {
  if (const JsonValue* const named = object.find("certificate")) return named;
  const auto found = std::ranges::find_if(object.children, [](const JsonValue& member) {
    const auto bytes = member.bytes();
    return bytes && text_of(*bytes).contains("-----BEGIN CERTIFICATE");
  });
  return found == object.children.end() ? nullptr : &*found;
}

std::optional<SpdmNonce> spdm_nonce_in(const JsonValue& value) {
  constexpr std::size_t text_max = 256;
  const auto bytes =
      value.text.size() + value.children.size() <= text_max ? value.bytes() : std::nullopt;
  if (!bytes || bytes->size() != sizeof(SpdmNonce)) return std::nullopt;
  return array_of<sizeof(SpdmNonce)>(*bytes);
}

EvidenceItem decode_report(const JsonValue& report, const ReportContext& context,
                           std::uint32_t number) {
  constexpr std::size_t name_max = 256;
  const auto bad = [&](FieldId which) { return fail(errc::evidence_json, which, number); };
  NvidiaEvidence out;
  if (context.architecture != nullptr)
    out.stated_architecture = trim(utf8_prefix(context.architecture->text, name_max));
  if (context.nonce != nullptr) out.stated_nonce = spdm_nonce_in(*context.nonce);
  out.is_nonce_inherited = context.is_nonce_inherited;
  if (!out.stated_nonce && !out.is_nonce_inherited) return bad(field::stated_nonce);
  out.report = report.bytes().value_or(out.report);
  if (out.report.empty()) return bad(field::report);
  if (context.chain == nullptr) return out;
  const auto chain = context.chain->bytes();
  if (!chain || chain->empty()) return bad(field::certificate);
  out.chain = text_of(*chain);
  return out;
}

/// Stops as soon as `out` is over the limit.
void collect_reports(const JsonValue& value, const ReportContext& around,
                     std::vector<FoundReport>& out) {
  ReportContext inner = around;
  inner.list = &value;
  if (const JsonValue* const architecture = value.find("arch")) inner.architecture = architecture;
  if (spdm_nonce_in(value["nonce"])) inner.nonce = value.find("nonce");
  const bool lists_devices =
      value.kind == JsonValue::Kind::array &&
      (around.list == nullptr || value.key == "evidences" || value.key == "evidence_list");
  bool is_first_report = true;
  for (const JsonValue& child : value.children) {
    const auto number = static_cast<std::uint32_t>(out.size());
    if (number > evidence_items_max) return;
    if (!holds_report(child)) {
      collect_reports(child, inner, out);
      const auto no_report = fail(errc::evidence_json, field::evidence_item, number);
      if (lists_devices && out.size() == number && child.kind == JsonValue::Kind::object)
        out.push_back({no_report, &child, &value, {}});
      continue;
    }
    ReportContext own = inner;
    // A chain belongs to one device.
    if (std::exchange(is_first_report, false)) {
      own.chain = chain_member(value);
      own.is_nonce_inherited = value["nonce"].kind == JsonValue::Kind::other;
    }
    if (!own.is_nonce_inherited) own.nonce = value.find("nonce");
    out.push_back({decode_report(child, own, number),
                   &child,
                   around.list,
                   {&child, own.chain, own.nonce, own.architecture}});
  }
}

/// NVIDIA's service answers with [["JWT", token], …].
bool is_service_answer(const JsonValue& root) {
  return root.kind == JsonValue::Kind::array && !root.children.empty() &&
         !root.children[0].children.empty() && root.children[0].children[0].text == "JWT";
}

}  // namespace

Result<std::vector<FoundReport>> find_reports(const JsonValue& root) {
  std::vector<FoundReport> out;
  collect_reports(root, {}, out);
  if (out.size() > evidence_items_max) return fail(errc::evidence_items);
  return out;
}

Result<std::vector<EvidenceItem>> parse_evidence_json(std::string_view text) {
  if (text.size() > evidence_file_max) return fail(errc::evidence_json_limit);
  DAYMARK_TRY(const JsonTree tree, JsonTree::parse(text));
  const JsonValue& root = tree.root();
  if (is_service_answer(root)) return fail(errc::evidence_service_answer);
  DAYMARK_TRY(std::vector<FoundReport> found, find_reports(root));
  if (found.empty() && root.kind == JsonValue::Kind::object) return fail(errc::evidence_form);
  if (found.empty())
    return fail(root.children.empty() ? errc::evidence_items : errc::evidence_json);
  std::vector<EvidenceItem> out;
  out.reserve(found.size());
  for (FoundReport& one : found)
    out.push_back(std::move(one.item));
  return out;
}

std::string unwrap_redfish_chain(const std::string& chain) {
  const std::string text = plain_text(bytes_of(chain));
  const auto resource = JsonTree::parse(text);
  const JsonValue* const pem = resource ? resource->root().find("CertificateString") : nullptr;
  return pem == nullptr ? chain : pem->text;
}

}  // namespace daymark::evidence
