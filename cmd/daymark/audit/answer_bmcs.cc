#include "audit/answer_bmcs.h"

#include "common/arguments.h"

#include "daymark/audit/bmc/bmc_report.h"
#include "daymark/audit/bmc/errors.h"
#include "daymark/audit/inspection/answer_setup.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/crypto/random.h"

namespace daymark::cli {

Outcome<Exit> answer_for_bmcs(const BmcArguments& arguments,
                              const inspection::AnswerRequest& request,
                              const std::string& challenge, const std::string& out,
                              const Session& session) {
  if (out == "-") {
    return refuse(errc::usage_wrong, "--out -",
                  "With --bmcs, each server gets its own file. Give a directory.");
  }
  DAYMARK_TRY(const Millis timeout, bmc_timeout(arguments));
  DAYMARK_TRY(auto bmcs, read_bmcs(arguments));
  for (bmc::Bmc& one : bmcs) {
    if (one.site.size() > stocktake::name_size_max || !is_safe_text(one.site))
      return refuse(errc::bmc_list, one.host, "a site name is one line of at most 64 bytes");
    DAYMARK_TRY(one.site, inspection::choose_site(request.challenge,
                                                  one.site.empty() ? request.hall : one.site));
  }
  if (!out.empty() && !out.contains("%N")) DAYMARK_CHECK(make_folder(out));
  const auto path_of = [&](const std::string& host) {
    return inspection::answer_path(challenge, out, host);
  };
  SystemClock clock;
  crypto::SystemRandom random;
  const auto results =
      bmc::answer_from_bmcs(request, bmcs, {arguments.ca_file, timeout, path_of}, clock, random);
  session.print_text(bmc::to_json(results, session.language()),
                     bmc::to_text(results, session.language()));
  return exit_of(bmc::is_complete(results));
}

}  // namespace daymark::cli
