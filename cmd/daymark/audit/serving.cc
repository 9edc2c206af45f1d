// daymark audit serving: what a model server here runs, and what stands open.
#include <algorithm>

#include "audit/subcommands.h"
#include "common/data_files.h"
#include <fmt/format.h>

#include "daymark/audit/serving/errors.h"
#include "daymark/audit/serving/local_servers.h"
#include "daymark/audit/serving/report.h"
#include "daymark/audit/serving/server_client.h"
#include "daymark/audit/serving/triton.h"
#include "daymark/audit/serving/vllm.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/net/url.h"

namespace daymark::cli {

namespace {

using serving::LocalServer;
using serving::ServerKind;
using serving::ServerReport;

struct ServingOptions {
  std::vector<std::string> triton;
  std::vector<std::string> vllm;
  std::string list;
  net::TlsTrust trust;
};

ServerReport look_at(ServerKind kind, const serving::ServerClient& door, const LocalServer* here) {
  return kind == ServerKind::triton ? serving::look_at_triton(door, here)
                                    : serving::look_at_vllm(door, here);
}

/// The process behind an address of this machine's loopback; null where none is known.
const LocalServer* behind(const std::string& url, ServerKind kind,
                          const std::vector<LocalServer>& local) {
  const auto asked = net::parse_url(url);
  if (!asked || !net::is_loopback(*asked)) return nullptr;
  const auto found = std::ranges::find_if(local, [&](const LocalServer& one) {
    return !one.url.empty() && one.command.kind == kind && one.command.port == asked->port;
  });
  return found == local.end() ? nullptr : &*found;
}

struct NamedServer {
  ServerKind kind{};
  serving::ServerClient door;
};

/// Servers that the user named. Errors: errc::usage_wrong for what is no address.
Outcome<std::vector<NamedServer>> named_servers(const ServingOptions& options) {
  std::vector<NamedServer> out;
  out.reserve(options.triton.size() + options.vllm.size());
  for (const std::string& url : options.triton)
    out.push_back({ServerKind::triton, serving::open_door(url, options.trust)});
  for (const std::string& url : options.vllm)
    out.push_back({ServerKind::vllm, serving::open_door(url, options.trust)});
  for (const NamedServer& one : out) {
    if (net::parse_url(one.door.url)) continue;
    return refuse(errc::usage_wrong, fmt::format("--{}", name_of(one.kind)),
                  "Expected a URL such as http://localhost:8000, not " + one.door.url);
  }
  return out;
}

std::vector<ServerReport> look_at_named(const std::vector<NamedServer>& servers) {
  const std::vector<LocalServer> local = serving::find_servers();
  std::vector<ServerReport> out;
  out.reserve(servers.size());
  for (const NamedServer& one : servers)
    out.push_back(look_at(one.kind, one.door, behind(one.door.url, one.kind, local)));
  return out;
}

/// Servers that run here; asked are those alone that this machine's loopback leads to.
std::vector<ServerReport> look_at_local(const ServingOptions& options) {
  std::vector<ServerReport> out;
  for (const LocalServer& one : serving::find_servers()) {
    if (!one.url.empty()) {
      out.push_back(look_at(one.command.kind, serving::open_door(one.url, options.trust), &one));
      continue;
    }
    ServerReport unasked{one.command.kind, "", one.process, ""};
    unasked.problem = Failure(errc::serving_unasked, std::string(name_of(one.command.kind)));
    out.push_back(std::move(unasked));
  }
  return out;
}

Outcome<Exit> audit_servers(const ServingOptions& options, const Session& session) {
  const std::string file =
      options.list.empty() ? data_path("serving/vulnerabilities.json") : options.list;
  DAYMARK_TRY(const std::string text, read_text(file, audit::vulnerability_list_max));
  DAYMARK_TRY(const audit::VulnerabilityList list, audit::read_vulnerabilities(text, file));
  DAYMARK_TRY(const std::vector<NamedServer> named, named_servers(options));
  std::vector<ServerReport> reports = named.empty() ? look_at_local(options) : look_at_named(named);
  for (ServerReport& one : reports)
    serving::judge_version(list, one);
  const Language language = session.language();
  session.print_text(serving::to_json(reports, list.as_of, language),
                     serving::to_text(reports, list.as_of, language));
  if (std::ranges::any_of(reports, &ServerReport::is_open)) return Exit::negative;
  const bool unasked =
      std::ranges::any_of(reports, [](const ServerReport& one) { return one.problem.has_value(); });
  return unasked ? Exit::not_done : Exit::success;
}

}  // namespace

void add_audit_serving(CLI::App& family, Session& session) {
  auto options = std::make_shared<ServingOptions>();
  CLI::App* command = family.add_subcommand("serving",
                                            "Report the versions, models and exposed endpoints of "
                                            "Triton and vLLM servers (changes nothing)");
  command
      ->add_option("--triton", options->triton,
                   "URL of a Triton server (repeatable). Without --triton or --vllm, the servers "
                   "running on this machine are inspected")
      ->allow_extra_args(false);
  command->add_option("--vllm", options->vllm, "URL of a vLLM server (repeatable)")
      ->allow_extra_args(false);
  command->add_option(
      "--list", options->list,
      "JSON file of known vulnerabilities (default: the list shipped with Daymark)");
  command->add_option("--tls-ca", options->trust.ca_file,
                      "CA certificates to trust for HTTPS, in PEM format (default: the system's)");
  command->add_option("--tls-pin", options->trust.pin,
                      "SHA-256 of the server's public key, for HTTPS");
  command->footer("Example: daymark audit serving --triton http://127.0.0.1:8000");
  session.on_run(*command, [options, &session] { return audit_servers(*options, session); });
}

}  // namespace daymark::cli
