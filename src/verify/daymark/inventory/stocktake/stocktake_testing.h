// Runs a stocktake in memory, from the list to the result. For tests only.
#pragma once

#include <gtest/gtest.h>

#include "daymark/evidence/tpm/ek_testing.h"
#include "daymark/inventory/stocktake/answer_testing.h"

namespace daymark::stocktake::testing {

inline constexpr UnixMillis noon = evidence::test_time;

inline TestMaker& maker() {
  static TestMaker the_maker;
  return the_maker;
}

inline std::vector<TestDevice> devices_of(const std::vector<std::string>& serials,
                                          bool is_signing = true) {
  std::vector<TestDevice> out;
  out.reserve(serials.size());
  for (const std::string& serial : serials)
    out.push_back({serial, is_signing});
  return out;
}

/// A challenge, the auditor's list, and the answers.
class Stocktake {
 public:
  explicit Stocktake(const std::vector<std::string>& serials, std::string title = "spring") {
    challenge.title = std::move(title);
    challenge.from = noon - minutes(5);
    challenge.until = noon + minutes(5);
    for (const std::string& serial : serials)
      list.accelerators.push_back({serial, {}, {}, {}});
    options.as_of = noon;
    options.reports = &maker().verifier();
  }

  [[nodiscard]] Digest digest() const { return digest_of_challenge(print_challenge(challenge)); }

  void answer(const TestHost& host, const std::string& file = {}) {
    files.emplace_back(file.empty() ? host.name + ".answer" : file,
                       answer_of(host, digest(), maker()));
  }

  [[nodiscard]] StocktakeResult judge() const {
    InventoryComparison judge(challenge, digest(), list, options);
    for (const auto& [name, content] : files)
      judge.take(name, content);
    return std::move(judge).finish();
  }

  Challenge challenge;
  ExpectedList list;
  CompareOptions options;
  std::vector<std::pair<std::string, std::vector<Byte>>> files;
};

inline const GpuResult& find(const StocktakeResult& result, const std::string& serial,
                             const std::string& host = {}) {
  static const GpuResult none;
  for (const GpuResult& one : result.accelerators) {
    if (one.serial == serial && (host.empty() || one.host == host)) return one;
  }
  ADD_FAILURE() << serial << " is in no line";
  return none;
}

/// Returns "present stocktake_signed", followed by the details if there are any.
inline std::string told(const GpuResult& one) {
  std::string out(name_of(one.standing));
  out += " ";
  out += entry_of(one.reason.code).name;
  return one.words.empty() ? out : out + ": " + one.words;
}

inline std::string told(const StocktakeResult& result, const std::string& serial,
                        const std::string& host = {}) {
  return told(find(result, serial, host));
}

inline const evidence::TestMaker& tpm_maker() {
  static const evidence::TestMaker the_maker;
  return the_maker;
}

/// A host with a hardware TPM, whose GPUs sign nothing.
inline TestHost vouching_host(const std::string& name, const std::vector<std::string>& serials,
                              const evidence::TestTpm& tpm) {
  TestHost out{name, {}, devices_of(serials, false), &tpm};
  out.endorsement = tpm_maker().issue({.kind = "P-256"});
  return out;
}

}  // namespace daymark::stocktake::testing
