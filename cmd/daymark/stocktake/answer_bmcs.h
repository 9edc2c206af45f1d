// daymark stocktake answer --bmcs.
#pragma once

#include "common/session.h"

#include "daymark/audit/inspection/host_answer.h"

namespace daymark::cli {

struct BmcArguments {
  std::string list;
  std::string credentials;
  std::string ca_file;
  std::string timeout = "2m";
};

/// Returns the option --bmcs.
CLI::Option* add_bmc_options(CLI::App& command, BmcArguments& arguments);

/// `challenge` is the path that `request` was read from, and `out` is the value of --out.
[[nodiscard]] Outcome<Exit> answer_for_bmcs(const BmcArguments& arguments,
                                            const inspection::AnswerRequest& request,
                                            const std::string& challenge, const std::string& out,
                                            const Session& session);

}  // namespace daymark::cli
