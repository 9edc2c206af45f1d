// Submodules of a token (RFC 9711 §4.2.18), each with a verdict of its own.
#pragma once

#include <string>
#include <vector>

#include "daymark/evidence/tokens/cbor_tree.h"
#include "daymark/evidence/tokens/eat_json_internal.h"
#include "daymark/evidence/tokens/token_verdict.h"

namespace daymark::evidence {

/// The maximum nesting depth of tokens.
inline constexpr unsigned submodule_depth_max = 4;

struct SubmoduleVerdict {
  std::string name;
  Verdict verdict = Verdict::undecided;
  /// What it is, and why the verdict is so.
  std::string words;
};

/// Embedded claims are checked only for format and times, because the outer signer vouches for
/// them. A nested token is verified with the caller's key. It stays undecided if another key signed
/// it, as do a detached digest and an unknown kind. Freshness comes from the outer token.
[[nodiscard]] std::vector<SubmoduleVerdict> judge_submodules(const CborTree& claims,
                                                             const TokenOptions& options);

/// The same for a submodule in JSON.
[[nodiscard]] SubmoduleVerdict judge_json_submodule(const JsonSubmodule& submodule,
                                                    const TokenOptions& options);

}  // namespace daymark::evidence
