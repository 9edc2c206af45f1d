// Works out what the 64 bytes of a quote's report data commit to: a nonce, keys and GPU reports.
// docs/spec/confidential-vms.md describes the layouts. A layout that the answer announces and does
// not follow refutes it, whereas an unknown layout leaves it undecided.
#pragma once

#include <set>

#include "daymark/evidence/cvm/find_answer.h"

namespace daymark::evidence::cvm {

using Nonce = std::vector<Byte>;

struct Binding {
  std::string_view layout;              ///< It is empty if no known layout explains the data.
  std::optional<Nonce> nonce = {};      ///< The client's nonce, which the data commits to.
  std::optional<Nonce> gpu_nonce = {};  ///< What the devices must then have answered.
  std::set<std::string> values = {};    ///< The names of the stated values that it commits to.
  std::vector<std::string> covered_paths = {};  ///< The sections whose hashes it commits to.
  /// Errors: errc::answer_key, errc::answer_key_unknown, errc::answer_gpus_changed.
  Result<void> consistency = ok();
  /// Whether it answers the expected nonce, if there is one.
  /// Errors: errc::answer_nonce, errc::answer_nonce_unknown.
  Result<void> freshness = ok();
};

/// `data` is padded with zeros if it is shorter. `answered` is the nonce in the devices' reports.
[[nodiscard]] Binding find_binding(ByteView data, const EvidenceGroup& group,
                                   const std::optional<Nonce>& expected,
                                   const std::optional<Nonce>& answered);

}  // namespace daymark::evidence::cvm
