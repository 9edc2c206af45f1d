// A test program that loads the tuner as NCCL does, and initialises it for mock communicators.
//
//   nccl_host LIBRARY VERSION RANKS…     creates one communicator for each RANKS argument
//
// It prints the result of each call, and keeps the communicators until standard input ends. This
// process is one rank of each, or M of the N ranks if RANKS has the form N*M.
#include <cstdlib>
#include <cstring>
#include <iostream>
#include <string>
#include <tuple>
#include <vector>

#include "tuner_interface.h"
#include <dlfcn.h>

namespace {

using daymark::nccl::Status;
using daymark::nccl::TunerV2;
using daymark::nccl::TunerV3;
using daymark::nccl::TunerV4;
using daymark::nccl::TunerV5;

/// Replaces NCCL's logger.
template <class... Fixed>
void print_log(Fixed... fixed, ...) {
  const auto [level, subsystems, file, line, format] = std::tuple(fixed...);
  std::cerr << file << " says at level " << level << ": " << format << '\n';
}

/// Versions 2 to 4 differ only in their `choose` function.
template <class Tuner>
Status init_old(const void* symbol, std::size_t ranks) {
  void* context = nullptr;
  const auto& tuner = *static_cast<const Tuner*>(symbol);
  return tuner.init(ranks, 1, print_log, &context);
}

Status init_new(const void* symbol, std::uint64_t communicator, std::size_t ranks,
                std::vector<void*>& contexts) {
  void* context = nullptr;
  const auto& tuner = *static_cast<const TunerV5*>(symbol);
  const Status out = tuner.init(&context, communicator, ranks, 1, print_log, nullptr, nullptr);
  // The tuner must leave NCCL's cost table unchanged.
  float cost = 1;
  float* costs = &cost;
  int channels = 0;
  const bool unchanged = tuner.choose(context, 4, 1024, 1, &costs, 1, 1, 0, &channels) == 0 &&
                         cost == 1 && channels == 0;
  if (!unchanged) std::cerr << "the tuner tuned\n";
  if (out == 0) contexts.push_back(context);
  return out;
}

Status init(const void* symbol, const std::string& version, std::uint64_t communicator,
            std::size_t ranks, std::vector<void*>& contexts) {
  if (version == "2") return init_old<TunerV2>(symbol, ranks);
  if (version == "3") return init_old<TunerV3>(symbol, ranks);
  if (version == "4") return init_old<TunerV4>(symbol, ranks);
  return init_new(symbol, communicator, ranks, contexts);
}

}  // namespace

int main(int argc, char** argv) {
  const std::vector<std::string> words(argv + 1, argv + argc);
  if (words.size() < 3) return 2;
  void* const library = ::dlopen(words[0].c_str(), RTLD_NOW | RTLD_LOCAL);
  if (library == nullptr) {
    std::cerr << ::dlerror() << '\n';
    return 3;
  }
  const void* const symbol = ::dlsym(library, ("ncclTunerPlugin_v" + words[1]).c_str());
  if (symbol == nullptr) return 4;
  std::vector<void*> contexts;
  for (std::size_t i = 2; i < words.size(); ++i) {
    const std::size_t mark = words[i].find('*');
    const int here = mark == std::string::npos ? 1 : std::stoi(words[i].substr(mark + 1));
    for (int rank = 0; rank < here; ++rank)
      std::cout << init(symbol, words[1], i, std::stoul(words[i]), contexts) << std::endl;
  }
  std::cin.ignore(1'000'000, '\0');
  for (void* const context : contexts)
    (void)static_cast<const TunerV5*>(symbol)->destroy(context);
  return ::dlclose(library);
}
