// daymark audit serving: reports the versions, models and exposed endpoints of model servers.
#include <algorithm>

#include "common/commands.h"
#include "common/data_files.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/audit/serving/inspect.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/net/url.h"

namespace daymark::cli {

namespace {

using serving::NamedServer;
using serving::ServerKind;
using serving::ServerReport;

struct ServingOptions {
  std::vector<std::string> triton;
  std::vector<std::string> vllm;
  std::string list;
  net::TlsTrust trust;
};

/// Errors: errc::usage_wrong for an invalid URL.
Outcome<std::vector<NamedServer>> named_servers(const ServingOptions& options) {
  std::vector<NamedServer> out;
  out.reserve(options.triton.size() + options.vllm.size());
  for (const std::string& url : options.triton)
    out.push_back({ServerKind::triton, serving::make_client(url, options.trust)});
  for (const std::string& url : options.vllm)
    out.push_back({ServerKind::vllm, serving::make_client(url, options.trust)});
  for (const NamedServer& one : out) {
    if (net::parse_url(one.client.url)) continue;
    return refuse(errc::usage_wrong, fmt::format("--{}", name_of(one.kind)),
                  "Expected a URL such as http://localhost:8000, not " + one.client.url);
  }
  return out;
}

Outcome<Exit> audit_servers(const ServingOptions& options, const Session& session) {
  const std::string file =
      options.list.empty() ? data_path("serving/vulnerabilities.json") : options.list;
  DAYMARK_TRY(const std::string text, read_text(file, audit::vulnerability_list_max));
  DAYMARK_TRY(const audit::VulnerabilityList list, audit::read_vulnerabilities(text, file));
  DAYMARK_TRY(const std::vector<NamedServer> named, named_servers(options));
  const std::vector<serving::LocalServer> local = serving::find_servers();
  const auto connect = [&](const std::string& url) {
    return serving::make_client(url, options.trust);
  };
  std::vector<ServerReport> reports =
      named.empty() ? serving::inspect_local(local, connect) : serving::inspect_named(named, local);
  for (ServerReport& one : reports)
    serving::check_version(list, one);
  const Language language = session.language();
  session.print_text(serving::to_json(reports, list.as_of, language),
                     serving::to_text(reports, list.as_of, language));
  if (std::ranges::any_of(reports, &ServerReport::is_open)) return Exit::negative;
  const bool is_incomplete =
      std::ranges::any_of(reports, [](const ServerReport& one) { return one.problem.has_value(); });
  return is_incomplete ? Exit::not_done : Exit::success;
}

}  // namespace

void define_audit_serving(CLI::App& command, Session& session) {
  auto options = std::make_shared<ServingOptions>();
  add_repeatable(command, "--triton", options->triton,
                 "URL of a Triton server (repeatable). Without --triton or --vllm, the servers "
                 "running on this machine are inspected");
  add_repeatable(command, "--vllm", options->vllm, "URL of a vLLM server (repeatable)");
  command.add_option("--vulnerabilities", options->list,
                     "JSON file of known vulnerabilities (default: the list shipped with Daymark)");
  command.add_option("--tls-ca", options->trust.ca_file,
                     "CA certificates to trust for HTTPS, in PEM format (default: the system's)");
  command.add_option("--tls-pin", options->trust.pin,
                     "SHA-256 of the server's public key, for HTTPS");
  command.footer("Example: daymark audit serving --triton http://127.0.0.1:8000");
  session.on_run(command, [options, &session] { return audit_servers(*options, session); });
}

}  // namespace daymark::cli
