#include "stocktake/answer_bmcs.h"

#include "common/arguments.h"

#include "daymark/audit/bmc/bmc_report.h"
#include "daymark/audit/bmc/errors.h"
#include "daymark/audit/inspection/answer_setup.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/crypto/random.h"
#include "daymark/net/tls.h"

namespace daymark::cli {

namespace {

/// Checks all input before any BMC is contacted.
Outcome<std::vector<bmc::Bmc>> read_bmcs(const BmcArguments& arguments,
                                         const inspection::AnswerRequest& request) {
  DAYMARK_TRY(std::string list, read_text(arguments.list, bmc::list_size_max));
  DAYMARK_TRY(auto bmcs, bmc::parse_bmc_list(std::move(list), arguments.list));
  DAYMARK_TRY(const auto logins, read_secret(arguments.credentials, bmc::list_size_max));
  DAYMARK_CHECK(
      bmc::assign_credentials({logins.begin(), logins.end()}, arguments.credentials, bmcs));
  for (bmc::Bmc& one : bmcs) {
    if (one.site.size() > stocktake::name_size_max || !is_safe_text(one.site))
      return refuse(errc::bmc_list, one.host, "a site name is one line of at most 64 bytes");
    DAYMARK_TRY(one.site, inspection::choose_site(request.challenge,
                                                  one.site.empty() ? request.hall : one.site));
  }
  if (arguments.ca_file.empty()) return bmcs;
  DAYMARK_TRY(const std::string authorities, read_text(arguments.ca_file));
  if (!net::certificate_pin(authorities)) return refuse(errc::bmc_tls_ca, arguments.ca_file);
  return bmcs;
}

}  // namespace

CLI::Option* add_bmc_options(CLI::App& command, BmcArguments& arguments) {
  CLI::Option* const list =
      command.add_option("--bmcs", arguments.list,
                         "Answer for other servers by querying their BMCs over Redfish; a CSV file "
                         "with the column BMC, and optionally Host, Site and TLS pin");
  const auto add = [&](const char* name, std::string& value, const char* help) {
    return command.add_option(name, value, help)->needs(list);
  };
  list->needs(add("--credentials", arguments.credentials,
                  "CSV file (mode 0600) with the columns User and Password, and optionally BMC"));
  add("--tls-ca", arguments.ca_file,
      "CA certificates (PEM) for the BMCs that have no pin (default: the system's)");
  add("--timeout", arguments.timeout, "Time limit for each BMC")->capture_default_str();
  return list;
}

Outcome<Exit> answer_for_bmcs(const BmcArguments& arguments,
                              const inspection::AnswerRequest& request,
                              const std::string& challenge, const std::string& out,
                              const Session& session) {
  if (out == "-") {
    return refuse(errc::usage_wrong, "--out -",
                  "With --bmcs, each server gets its own file. Give a directory.");
  }
  DAYMARK_TRY(const Millis timeout, duration_argument("--timeout", arguments.timeout));
  if (timeout < seconds(1) || timeout > hours(1))
    return refuse(errc::usage_wrong, "--timeout", "Give a time from 1s to 1h.");
  DAYMARK_TRY(const auto bmcs, read_bmcs(arguments, request));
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
