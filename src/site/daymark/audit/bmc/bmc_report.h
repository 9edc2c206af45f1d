// Answers an audit challenge for many servers by querying their BMCs in parallel, and prints the
// results.
#pragma once

#include <functional>

#include "daymark/audit/bmc/bmc_list.h"
#include "daymark/audit/inspection/host_answer.h"
#include "daymark/base/error_table.h"
#include "daymark/base/time.h"

namespace daymark::bmc {

/// Each BMC gets its own thread and connection, up to this number at a time.
inline constexpr std::size_t parallel_max = 1024;

struct QueryOptions {
  std::string ca_file;  ///< Verifies the BMCs that have no pin. If empty, the system's CAs do.
  Millis timeout;       ///< For all requests to one BMC.
  /// Returns the path of a host's answer. It is called from several threads.
  std::function<std::string(const std::string& host)> answer_path;
};

struct BmcResult {
  std::string host;
  std::string origin;
  std::string file;  ///< The answer, or empty if there is none.
  std::size_t gpus = 0;
  std::size_t reports = 0;  ///< The number of GPUs for which a signed report came back.
  /// True if `file` is from an earlier run, and was kept because it is more complete.
  bool is_earlier = false;
  std::vector<Failure> problems;
  bool is_unsaved = false;  ///< True if the BMC answered, but the answer could not be written.
};

/// Writes each answer as soon as it is complete, and returns the results in the order of `bmcs`.
/// The host, site and chassis of `request` are replaced by those of each BMC. `clock` and `random`
/// must be thread-safe.
[[nodiscard]] std::vector<BmcResult> answer_from_bmcs(const inspection::AnswerRequest& request,
                                                      std::span<const Bmc> bmcs,
                                                      const QueryOptions& options, Clock& clock,
                                                      Random& random);

/// True if every BMC returned a report for each of its GPUs, and every beacon measured.
[[nodiscard]] bool is_complete(std::span<const BmcResult> results);

/// Names every BMC that had a problem.
[[nodiscard]] std::string to_text(std::span<const BmcResult> results, Language language);
[[nodiscard]] std::string to_json(std::span<const BmcResult> results, Language language);

}  // namespace daymark::bmc
