#include "verify/evidence_ascend.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/evidence/ascend/errors.h"

namespace daymark::cli {

Outcome<std::optional<evidence::AscendRoots>> read_ascend_root_file(const std::string& file) {
  if (file.empty()) return std::nullopt;
  DAYMARK_TRY(const auto content, read_file(file, evidence::ascend_roots_max));
  DAYMARK_TRY(auto roots, about(evidence::AscendRoots::parse(content), file));
  return std::optional(std::move(roots));
}

Outcome<evidence::EvidenceVerdict> verify_ascend_file(
    const evidence::NamedContent& file, const evidence::Question& question,
    const std::optional<evidence::AscendRoots>& roots) {
  evidence::AscendOptions options{{}, question.as_of, roots ? &*roots : nullptr};
  if (question.challenge) {
    if (question.challenge->bytes().size() != 32) {
      return refuse(errc::usage_wrong, "--nonce",
                    "--nonce must be 32 bytes (64 hexadecimal digits) for an Ascend quote.");
    }
    options.nonce = array_of<32>(question.challenge->bytes());
  }
  auto out = evidence::check_ascend_quote(file.content, question.chain, options).verdict;
  out.file = file.name;
  const bool asks_more = question.policy != nullptr || question.answers != nullptr ||
                         question.tpm.reference || !question.references.empty() ||
                         !question.corims.empty() || !question.device_corims.empty();
  if (asks_more && out.verdict == evidence::Verdict::genuine) {
    out.verdict = evidence::Verdict::undecided;
    out.reason.code = errc::ascend_not_appraised;
  }
  return out;
}

}  // namespace daymark::cli
