// The steps of a stocktake answer that are the same whether a driver or a BMC describes the GPUs.
#pragma once

#include "daymark/audit/inspection/host_answer.h"

namespace daymark::inspection {

/// Makes the fields fit for a host description. `fallback` is used if the identity has no UUID.
[[nodiscard]] evidence::ReportedDevice describe_device(const device::Identity& identity,
                                                       const std::string& fallback);

struct AnswerSteps {
  std::function<Survey(const Digest& nonce)> survey;
  TpmSigner vouch;
  std::function<std::vector<BeaconTiming>(const SignedStatement&)> time;
  /// If it is set, it adds the evidence of the boot to the otherwise complete statement.
  std::function<Outcome<void>(stocktake::HostStatement&)> attest_boot = {};
};

/// Generates the answer's key and runs the steps in order. It does not use `request.challenge`.
/// Errors: those of answer_stocktake.
[[nodiscard]] Outcome<HostAnswer> build_answer(const AnswerRequest& request,
                                               const AnswerSteps& steps, Random& random);

}  // namespace daymark::inspection
