// A policy that is read demands only questions that are put, and bounds what it lists.
#include <algorithm>
#include <array>
#include <cstdlib>

#include "daymark/evidence/policy.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace daymark;
  const auto policy = evidence::parse_policy(text_of(ByteView(data, size)));
  if (!policy) return 0;
  constexpr std::array<std::string_view, 6> questions{
      "freshness", "firmware identity", "revocation", "known", "issuer", "event log"};
  for (const std::string& one : policy->demand) {
    if (std::ranges::find(questions, one) == questions.end()) std::abort();
  }
  for (const auto* list : {&policy->models, &policy->drivers, &policy->vbios, &policy->modes}) {
    if (list->size() > 256 || std::ranges::find(*list, "") != list->end()) std::abort();
  }
  if (std::ranges::count(policy->vm.tcb_accepted, "Revoked") != 0) std::abort();
  for (const evidence::VmImage& image : policy->vm.images)
    if (!image.measurements.contains("measurement") && image.measurements.size() < 4) std::abort();
  return 0;
}
