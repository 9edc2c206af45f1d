// daymark audit answer --bmcs.
#pragma once

#include "audit/bmc_options.h"

#include "daymark/audit/inspection/host_answer.h"

namespace daymark::cli {

/// `challenge` is the path that `request` was read from, and `out` is the value of --out.
[[nodiscard]] Outcome<Exit> answer_for_bmcs(const BmcArguments& arguments,
                                            const inspection::AnswerRequest& request,
                                            const std::string& challenge, const std::string& out,
                                            const Session& session);

}  // namespace daymark::cli
