#include "audit/bmc_options.h"

#include "common/arguments.h"

#include "daymark/audit/bmc/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/net/tls.h"

namespace daymark::cli {

CLI::Option* add_bmc_options(CLI::App& command, BmcArguments& arguments,
                             const std::string& purpose) {
  CLI::Option* const list = command.add_option(
      "--bmcs", arguments.list,
      purpose + "; a CSV file with the column BMC, and optionally Host, Site and TLS pin");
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

Outcome<std::vector<bmc::Bmc>> read_bmcs(const BmcArguments& arguments) {
  DAYMARK_TRY(std::string list, read_text(arguments.list, bmc::list_size_max));
  DAYMARK_TRY(auto bmcs, bmc::parse_bmc_list(std::move(list), arguments.list));
  DAYMARK_TRY(const auto logins, read_secret(arguments.credentials, bmc::list_size_max));
  DAYMARK_CHECK(
      bmc::assign_credentials({logins.begin(), logins.end()}, arguments.credentials, bmcs));
  if (arguments.ca_file.empty()) return bmcs;
  DAYMARK_TRY(const std::string authorities, read_text(arguments.ca_file));
  if (!net::certificate_pin(authorities)) return refuse(errc::bmc_tls_ca, arguments.ca_file);
  return bmcs;
}

Outcome<Millis> bmc_timeout(const BmcArguments& arguments) {
  DAYMARK_TRY(const Millis timeout, duration_argument("--timeout", arguments.timeout));
  if (timeout < seconds(1) || timeout > hours(1))
    return refuse(errc::usage_wrong, "--timeout", "Give a time from 1s to 1h.");
  return timeout;
}

}  // namespace daymark::cli
