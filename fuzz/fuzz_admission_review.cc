// Reviews: each that is read has an answer with its own uid, says no only where the chips did, and
// costs them one question at most. Any text after a zero byte is the object that the API server
// returns for every lookup.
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
  const std::string_view input = text_of({data, size});
  const std::string_view review = input.substr(0, input.find('\0'));
  std::size_t fetches = 0;
  std::size_t questions = 0;
  bool refused = false;
  kubernetes::ReviewRules rules;
  rules.ask = [&](const gate::JobRequest& question) -> Outcome<void> {
    ++questions;
    if (question.chips == 0) std::abort();
    refused = question.chips > licensed;
    return refused ? refuse(errc::admission_chips, "gpu0") : Outcome<void>();
  };
  rules.fetch = [&](const std::string& path) -> Outcome<std::string> {
    const bool is_plain = path.starts_with("/apis/") && path.find("/.") == std::string::npos &&
                          path.find_first_of("?#% ") == std::string::npos;
    if (!is_plain || ++fetches > 32) std::abort();
    if (review.size() == input.size()) return refuse(errc::admission_missing, path);
    return std::string(input.substr(review.size() + 1));
  };
  const auto answer = kubernetes::answer_review(review, rules);
  if (!answer) {
    if (answer.error().subject.empty() || questions != 0) std::abort();
    return 0;
  }
  if (questions > 1 || answer->allowed == refused) std::abort();
  if (count_of(answer->json, "\"uid\":") == 0) std::abort();
  if (answer->note.find('\n') != std::string::npos) std::abort();
  return 0;
}
