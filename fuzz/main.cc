// All fuzzers as one program. The environment variable DAYMARK_FUZZER names the one to run.
//
// Each source is an ordinary libFuzzer target. The build renames its entry points to fuzz_NAME and
// mutate_NAME, and writes the list of names that is included below.
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include <fmt/format.h>

using TestOneInput = int(const std::uint8_t* data, std::size_t size);
using Mutate = std::size_t(std::uint8_t* data, std::size_t size, std::size_t most, unsigned seed);

extern "C" {
std::size_t LLVMFuzzerMutate(std::uint8_t* data, std::size_t size, std::size_t most);

// A fuzzer without a mutator of its own leaves the weak symbol null.
#define DAYMARK_FUZZER(name) \
  TestOneInput fuzz_##name;  \
  [[gnu::weak]] Mutate mutate_##name;
#include "fuzzers.inc"
#undef DAYMARK_FUZZER
}

namespace {

struct Fuzzer {
  std::string_view name;
  TestOneInput* test;
  Mutate* mutate;
};

const std::array fuzzers{
#define DAYMARK_FUZZER(name) Fuzzer{#name, fuzz_##name, mutate_##name},
#include "fuzzers.inc"  // NOLINT(readability-duplicate-include)
#undef DAYMARK_FUZZER
};

/// Ends the program with the list of names if DAYMARK_FUZZER is none of them.
const Fuzzer& find_fuzzer() {
  const char* const name = std::getenv("DAYMARK_FUZZER");  // NOLINT(concurrency-mt-unsafe)
  const std::string_view wanted = name == nullptr ? "" : name;
  const auto* const found = std::ranges::find(fuzzers, wanted, &Fuzzer::name);
  if (found != fuzzers.end()) return *found;
  fmt::print(stderr, "Set DAYMARK_FUZZER to one of these names:\n");
  for (const Fuzzer& fuzzer : fuzzers)
    fmt::print(stderr, "  {}\n", fuzzer.name);
  std::_Exit(2);
}

const Fuzzer& chosen_fuzzer() {
  static const Fuzzer& chosen = find_fuzzer();
  return chosen;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  return chosen_fuzzer().test(data, size);
}

extern "C" std::size_t LLVMFuzzerCustomMutator(std::uint8_t* data, std::size_t size,
                                               std::size_t most, unsigned seed) {
  Mutate* const mutate = chosen_fuzzer().mutate;
  return mutate == nullptr ? LLVMFuzzerMutate(data, size, most) : mutate(data, size, most, seed);
}
