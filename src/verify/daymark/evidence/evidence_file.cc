#include "daymark/evidence/evidence_file.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_json.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/nvidia/appraisal_internal.h"

namespace daymark::evidence {

namespace {

/// Bytes that tell what a file is.
constexpr std::size_t looked_at = 1024;

bool is_hex_digit(Byte c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
}

Result<std::vector<EvidenceItem>> one_report(std::vector<Byte> report) {
  NvidiaEvidence evidence;
  evidence.report = std::move(report);
  std::vector<EvidenceItem> out;
  out.emplace_back(std::move(evidence));
  return out;
}

EvidenceVerdict refusal(Error reason, UnixMillis as_of) {
  EvidenceVerdict out;
  out.reason = reason;
  out.as_of = as_of;
  out.grounds.push_back({"form", Finding::failed});
  return out;
}

}  // namespace

Result<std::vector<EvidenceItem>> parse_evidence_file(ByteView content) {
  // A raw report begins with the version of SPDM, 0x10 to 0x12: no character of text.
  if (!content.empty() && content.front() <= 0x20 &&
      !ascii_whitespace.contains(text_of(content).front())) {
    return one_report({content.begin(), content.end()});
  }
  const std::string text = plain_text(content);
  const ByteView inside = bytes_of(trim(text));
  if (inside.empty()) return fail(errc::evidence_form);
  if (inside.front() == '[' || inside.front() == '{') return parse_evidence_json(text_of(inside));
  if (!is_hex_digit(inside.front())) return fail(errc::evidence_form);
  DAYMARK_TRY(auto report, from_any_hex(text_of(inside)));
  return one_report(std::move(report));
}

bool is_reference_file(ByteView content) {
  const std::string text = plain_text(content.first(std::min(content.size(), looked_at)));
  const ByteView inside = bytes_of(trim(text));
  return !inside.empty() && inside.front() == '<';
}

EvidenceVerdict verify_reference(const ReferenceFile& file, const VerifyOptions& options) {
  EvidenceVerdict out;
  out.file = file.name;
  out.kind = "nvidia-rim";
  out.as_of = options.as_of;
  const Result<void> valid =
      file.rim ? file.rim->check_valid_at(options.as_of) : Result<void>(fail(file.rim.error()));
  out.grounds.push_back({"signature", file.rim ? Finding::held : Finding::failed});
  if (file.rim) out.grounds.push_back({"validity", valid ? Finding::held : Finding::failed});
  out.genuine = {Finding::failed, valid ? Error{} : valid.error()};
  if (valid) {
    const Answer revocation = appraise_revocation(file.rim->revocable(), options, out);
    out.grounds.push_back({"revocation", revocation.finding});
    const bool stands =
        revocation.finding == Finding::held || revocation.finding == Finding::not_judged;
    out.genuine = stands ? Answer{Finding::held, {errc::rim_good, no_field, 0}} : revocation;
  }
  out.reason = out.genuine.reason;
  if (out.genuine.finding == Finding::held) out.verdict = Verdict::genuine;
  if (out.genuine.finding == Finding::unknown) out.verdict = Verdict::undecided;
  return out;
}

std::vector<EvidenceVerdict> verify_file(const NvidiaVerifier& verifier, const EvidenceFile& file,
                                         const VerifyOptions& options) {
  auto items = parse_evidence_file(file.content);
  std::vector<EvidenceVerdict> out;
  if (!items) {
    out.push_back(refusal(items.error(), options.as_of));
    out.back().file = file.name;
    return out;
  }
  for (EvidenceItem& item : *items) {
    if (item && item->chain.empty()) item->chain = unwrap_redfish_chain(file.chain);
    out.push_back(item ? verifier.verify(*item, options) : refusal(item.error(), options.as_of));
    out.back().file =
        items->size() == 1 ? file.name : fmt::format("{}#{}", file.name, out.size() - 1);
  }
  return out;
}

}  // namespace daymark::evidence
