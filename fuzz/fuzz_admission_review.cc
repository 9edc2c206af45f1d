// Reviews: each that is read has an answer with its own uid, says no only where the chips did, and
// costs them one question at most.
#include <cstdlib>

#include "daymark/base/errors.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kubernetes/admission_review.h"

namespace {

constexpr std::uint32_t licensed = 8;

std::size_t count_of(std::string_view text, std::string_view part) {
  std::size_t out = 0;
  for (std::size_t at = text.find(part); at != std::string_view::npos;
       at = text.find(part, at + part.size()))
    ++out;
  return out;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const daymark::Byte* data, std::size_t size) {
  using namespace daymark;
  std::size_t questions = 0;
  bool refused = false;
  kubernetes::ReviewRules rules;
  rules.ask = [&](const gate::JobRequest& question) -> Outcome<void> {
    ++questions;
    if (question.chips == 0) std::abort();
    refused = question.chips > licensed;
    return refused ? refuse(errc::admission_chips, "gpu0") : Outcome<void>();
  };
  rules.fetch = [](const std::string& path) -> Outcome<std::string> {
    const bool is_plain = path.starts_with("/apis/") && path.find("/.") == std::string::npos &&
                          path.find_first_of("?#% ") == std::string::npos;
    if (!is_plain) std::abort();
    return refuse(errc::json_malformed, path);
  };
  const auto answer = kubernetes::answer_review(text_of({data, size}), rules);
  if (!answer) {
    if (answer.error().subject.empty() || questions != 0) std::abort();
    return 0;
  }
  if (questions > 1 || answer->allowed == refused) std::abort();
  if (count_of(answer->json, "\"uid\":") == 0) std::abort();
  if (answer->note.find('\n') != std::string::npos) std::abort();
  return 0;
}
