// Whole answers of clouds. The verdict is never better than any of its parts, it can be printed,
// and no VM passes for a nonce that it did not sign.
#include <cstdlib>

#include "cvm_seeds.h"
#include <nlohmann/json.hpp>

#include "daymark/evidence/cvm/answer.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace evidence = daymark::evidence;
  namespace cvm = evidence::cvm;
  static const auto gpu_root = cvm::read_seed("cvm_collateral/gpu-root.pem");
  static const cvm::AnswerVerifier verifier(
      evidence::Verifier::create().value(),
      evidence::NvidiaVerifier(evidence::ChainVerifier::create(daymark::text_of(gpu_root)).value()),
      cvm::seed_context().roots);
  // The size chooses between no nonce, that of the seeds, and another.
  const bool is_replayed = size % 3 == 2;
  const std::string nonce(32, is_replayed ? 'r' : 'n');
  evidence::Question question;
  question.as_of = cvm::seed_context().as_of;
  if (size % 3 != 0) question.challenge = evidence::Challenge::of(daymark::bytes_of(nonce)).value();
  const evidence::NamedContent file{"input", {data, size}};
  const auto answer = verifier.verify({&file, 1}, question, cvm::seed_context().collateral);
  if (!answer) return 0;
  for (const evidence::EvidenceVerdict& part : cvm::parts_of(*answer))
    if (cvm::is_worse(part.verdict, answer->verdict)) std::abort();
  for (const cvm::VmVerdict& vm : answer->vms)
    if (vm.verdict == evidence::Verdict::genuine && (is_replayed || !vm.quote.claims)) std::abort();
  if (answer->gpus.size() > 1) std::abort();  // The seeds have only one GPU.
  if (!nlohmann::json::accept(cvm::to_json(*answer)) ||
      cvm::to_text(*answer, daymark::Language::english).empty())
    std::abort();
  return 0;
}
