// Compute challenges and answers to one of them: what parses is written back to the same bytes, and
// an answer that holds has the commitments of the reference.
#include <algorithm>
#include <cstdlib>

#include "daymark/crypto/random.h"
#include "daymark/inventory/compute/check.h"
#include "daymark/inventory/compute/prover.h"

namespace {

using namespace daymark;

/// So many probes that nothing passes by luck.
compute::Task fuzz_task() {
  compute::Task out;
  out.links = 2;
  out.rounds = 2;
  out.work_probes = 64;
  out.memory_probes = 64;
  return out;
}

const compute::ComputeAnswer& reference() {
  static const compute::ComputeAnswer answer = [] {
    const compute::Task task = fuzz_task();
    compute::CpuWorker worker(task);
    return compute::answer_task(task, worker);
  }();
  return answer;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const ByteView input(data, size);
  const auto as_file = [&](const std::vector<Byte>& file) {
    return std::ranges::equal(file, input);
  };
  const auto task = compute::parse_task(input);
  if (task && !as_file(compute::print_task(*task))) std::abort();
  const auto answer = compute::parse_answer(input, fuzz_task());
  if (!answer) return 0;
  if (!as_file(compute::print_answer(*answer))) std::abort();
  crypto::SeededRandom random(size);
  const bool holds = compute::check_answer(fuzz_task(), *answer, random).has_value();
  if (holds && answer->commitments != reference().commitments) std::abort();
  return 0;
}
