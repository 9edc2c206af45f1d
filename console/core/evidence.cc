// `daymark verify evidence` on the answer of a confidential VM and its GPUs.
// console/src/core/evidence.ts describes the arguments and the answer.
#include "given.h"
#include "port/algorithms.h"

#include "daymark/base/file.h"
#include "daymark/evidence/cvm/answer.h"

namespace daymark::console {

namespace {

/// Reads the nonce, the time, and the paths of the event log and of the policy.
Outcome<evidence::Question> read_evidence_options(Question& question,
                                                  evidence::EvidencePolicy& policy) {
  evidence::Question out;
  DAYMARK_TRY(const ByteView nonce, question.bytes());
  if (!nonce.empty()) {
    DAYMARK_TRY(out.challenge, evidence::Challenge::of(nonce));
  }
  DAYMARK_TRY(out.as_of, question.time());
  DAYMARK_TRY(const std::string_view log, question.text());
  if (!log.empty()) {
    DAYMARK_TRY(out.tpm_parts.log, read_file(std::string(log), evidence::event_log_max));
  }
  DAYMARK_TRY(const std::string_view file, question.text());
  if (!file.empty()) {
    DAYMARK_TRY(const std::string text, read_text(std::string(file), evidence::policy_size_max));
    DAYMARK_TRY(policy, evidence::read_policy(text, std::string(file)));
    out.policy = &policy;
  }
  return out;
}

Json evidence_result_json(const evidence::cvm::AnswerVerdict& answer, Language language) {
  Json out{{"json", to_json(answer)},
           {"summary", summary_of(answer, language)},
           {"reason", sentence(answer.reason.code, language)},
           {"notes", Json::array()},
           {"parts", Json::array()}};
  for (const Errc note : answer.notes)
    out["notes"].push_back(sentence(note, language));
  for (const evidence::EvidenceVerdict& part : parts_of(answer)) {
    if (part.kind == "answer") continue;
    out["parts"].push_back({{"file", part.file},
                            {"verdict", name_of(part.verdict)},
                            {"text", evidence::to_text(part, language)}});
  }
  return out;
}

Outcome<Json> verify_evidence(Session& /*session*/, Question& question) {
  DAYMARK_TRY(const std::vector<std::string> names, read_given_texts(question));
  std::vector<std::vector<Byte>> contents(names.size());
  std::vector<evidence::NamedContent> files;
  for (std::size_t i = 0; i < names.size(); ++i) {
    DAYMARK_TRY(auto content, read_file("evidence/" + names[i], evidence::evidence_file_max));
    contents[i] = evidence::unwrapped(std::move(content));
    files.push_back({names[i], contents[i]});
  }
  DAYMARK_TRY(const std::vector<std::string> paths, read_given_texts(question));
  DAYMARK_TRY(const auto collateral, evidence::cvm::read_collateral(paths));
  evidence::EvidencePolicy policy;
  DAYMARK_TRY(const evidence::Question options, read_evidence_options(question, policy));
  DAYMARK_TRY(const auto verifier, evidence::cvm::AnswerVerifier::create());
  DAYMARK_TRY(const auto answer, verifier.verify(files, options, collateral));
  if (const std::string missing = take_missing_algorithm(); !missing.empty())
    return Json{{"missingAlgorithm", missing}};
  Json out = evidence_result_json(answer, question.language);
  out["skipped"] = collateral.skipped_files;
  return out;
}

}  // namespace

std::vector<NamedAnswer> evidence_answers() {
  return {{"verifyEvidence", with_details<verify_evidence>}};
}

}  // namespace daymark::console
