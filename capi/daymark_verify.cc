#include "daymark_verify.h"

#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "answers.h"

#include "daymark/bundle/verify.h"
#include "daymark/evidence/cvm/answer.h"

namespace {

using namespace daymark;        // NOLINT(google-build-using-namespace)
using namespace daymark::capi;  // NOLINT(google-build-using-namespace)
using daymark::capi::is_sound;

constexpr std::size_t references_max = 64;
constexpr std::size_t more_evidence_max = 15;

bool is_sound(const daymark_bytes* list, std::size_t count, std::size_t count_max) {
  if (count > count_max || (count != 0 && list == nullptr)) return false;
  return std::ranges::all_of(std::span(list, count),
                             [](const daymark_bytes& one) { return is_sound(one); });
}

bool is_sound(const daymark_evidence_request& ask) {
  const bool sizes = ask.event_log.size <= evidence::event_log_max &&
                     ask.policy.size <= evidence::policy_size_max && ask.answer_nonce.size <= 32 &&
                     ask.chain.size <= evidence::evidence_file_max &&
                     ask.key.size <= evidence::key_text_max && ask.nonce.size <= 64 &&
                     (ask.nonce.size == 0 || ask.nonce.size >= 8);
  const bool listed =
      is_sound(ask.references, ask.reference_count, references_max) &&
      is_sound(ask.answers, ask.answer_count, references_max) &&
      is_sound(ask.collateral, ask.collateral_count, evidence::cvm::collateral_files_max) &&
      is_sound(ask.more_evidence, ask.more_evidence_count, more_evidence_max);
  return sizes && listed && is_sound(ask.event_log) && is_sound(ask.policy) &&
         is_sound(ask.answer_nonce) && is_sound(ask.evidence) && is_sound(ask.chain) &&
         is_sound(ask.key) && is_sound(ask.nonce);
}

/// Converts a request from any release to the present layout, leaving newer fields empty. Returns
/// nothing if no release had a request of this size.
std::optional<daymark_evidence_request> current(const daymark_evidence_request* request) {
  constexpr std::size_t first_size = offsetof(daymark_evidence_request, answers);
  constexpr std::size_t second_size = offsetof(daymark_evidence_request, collateral);
  daymark_evidence_request out{};
  if (request == nullptr) return std::nullopt;
  const std::size_t size = request->struct_size;
  if (size != sizeof out && size != first_size && size != second_size) return std::nullopt;
  std::memcpy(&out, request, size);
  return out;
}

/// The question, and the data that it points to.
struct Asked {
  std::vector<evidence::ReferenceFile> references;
  evidence::StapledAnswers answers;
  evidence::EvidencePolicy policy;
  evidence::cvm::Collateral collateral;
  evidence::Question question;
};

bool read_parts(const daymark_evidence_request& ask, const evidence::RimVerifier& rims,
                Asked& out) {
  for (std::size_t i = 0; i < ask.reference_count; ++i) {
    out.references.push_back({"reference", rims.verify(view(ask.references[i]))});
  }
  for (std::size_t i = 0; i < ask.answer_count; ++i) {
    if (!out.answers.add(view(ask.answers[i]))) return false;
  }
  for (std::size_t i = 0; i < ask.collateral_count; ++i) {
    if (!out.collateral.add("collateral-" + std::to_string(i + 1), view(ask.collateral[i])))
      return false;
  }
  out.question.references = out.references;
  if (!out.answers.empty()) out.question.answers = &out.answers;
  return read_policy(ask.policy, out.policy, out.question) &&
         read_challenge(ask.nonce, out.question);
}

/// Returns false if a part of the request is malformed.
bool read_question(const daymark_evidence_request& ask, const evidence::RimVerifier& rims,
                   Asked& out) {
  out.question.as_of.value = ask.as_of_ms;
  out.question.chain = text(ask.chain);
  if (ask.answer_nonce.size != 0) out.question.answers_nonce = bytes(ask.answer_nonce);
  if (ask.event_log.size != 0) out.question.tpm_parts.log = bytes(ask.event_log);
  if (!read_parts(ask, rims, out)) return false;
  if (ask.key.size == 0) return true;
  auto key = evidence::VerifyingKey::from_text(text(ask.key));
  if (key) out.question.key = *std::move(key);
  return key.has_value();
}

/// Submodules that need a key of their own (tokens, TPMs) stay undecided.
Answer judge_evidence(const daymark_evidence_request& ask) {
  const auto verifier = evidence::cvm::AnswerVerifier::create();
  if (!verifier) return {DAYMARK_FAILED, {}};
  Asked asked;
  if (!read_question(ask, verifier->others().references(), asked)) return {};
  std::vector<std::vector<Byte>> contents(1 + ask.more_evidence_count);
  std::vector<evidence::NamedContent> files;
  for (std::size_t i = 0; i < contents.size(); ++i) {
    const daymark_bytes& file = i == 0 ? ask.evidence : ask.more_evidence[i - 1];
    if (file.size > evidence::evidence_file_max) return {};
    contents[i] = evidence::unwrapped(bytes(file));
    files.push_back({i == 0 ? "evidence" : "evidence-" + std::to_string(i + 1), contents[i]});
  }
  const auto found = verifier->verify(files, asked.question, asked.collateral);
  if (!found) return {};
  return {result_of(found->verdict), evidence::cvm::to_json(*found)};
}

Answer judge_bundle(const daymark_bytes& bytes, const unsigned char* fingerprint) {
  if (!is_sound(bytes)) return {};
  std::optional<Digest> trust;
  if (fingerprint != nullptr) trust = array_of<sizeof(Digest)>({fingerprint, sizeof(Digest)});
  const bundle::BundleVerdict verdict = bundle::verify_bundle(view(bytes), trust);
  switch (verdict.result) {
    case bundle::BundleResult::verified: return {DAYMARK_HOLDS, bundle::to_json(verdict)};
    case bundle::BundleResult::consistent: return {DAYMARK_UNDECIDED, bundle::to_json(verdict)};
    case bundle::BundleResult::refused: break;
  }
  return {DAYMARK_REFUSED, bundle::to_json(verdict)};
}

/// No exception may leave the library. If the result cannot be returned, the call fails.
template <class Judge>
int answer(char** json, const Judge& judge) noexcept {
  if (json == nullptr) return DAYMARK_MISUSE;
  *json = nullptr;
  try {
    const Answer found = judge();
    if (found.json.empty()) return found.result;
    *json = static_cast<char*>(std::malloc(found.json.size() + 1));
    if (*json == nullptr) return DAYMARK_FAILED;
    std::memcpy(*json, found.json.c_str(), found.json.size() + 1);
    return found.result;
  } catch (...) {
    return DAYMARK_FAILED;
  }
}

}  // namespace

int daymark_verify_evidence(const daymark_evidence_request* request, char** json) {
  return answer(json, [request]() -> Answer {
    const auto ask = current(request);
    if (!ask || !is_sound(*ask)) return {};
    return judge_evidence(*ask);
  });
}

int daymark_verify_bundle(daymark_bytes bundle, const unsigned char* fingerprint, char** json) {
  return answer(json, [&] { return judge_bundle(bundle, fingerprint); });
}

int daymark_verify_tpm(const daymark_tpm_request* request, char** json) {
  return answer(json, [request] { return daymark::capi::judge_tpm(request); });
}

int daymark_verify_model(const daymark_model_request* request, char** json) {
  return answer(json, [request] { return daymark::capi::judge_model(request); });
}

void daymark_free(char* json) {
  std::free(json);
}

const char* daymark_version() {
  return DAYMARK_VERSION;
}
