// daymark evidence fetch: downloads the collateral that `verify evidence` needs.
#include "daymark/collateral/fetch.h"

#include <chrono>
#include <thread>

#include "common/commands.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/evidence_file.h"
#include "daymark/net/url.h"

namespace daymark::cli {

namespace {

struct CollateralOptions {
  std::vector<std::string> files;
  std::string out;
  std::string chain;
  std::string key_file;
  std::string ca_file;
  collateral::Services services;
};

struct MirrorOption {
  const char* name;
  collateral::Service collateral::Services::* service;
  /// The vendors' tools are configured with URLs that end in these paths, so users may add them.
  std::array<std::string_view, 2> api_paths;
  const char* help;
};

constexpr auto mirror_options = std::to_array<MirrorOption>({
    {"--intel-url",
     &collateral::Services::intel,
     {"/sgx/certification/v4", "/tdx/certification/v4"},
     "URL of Intel's PCS, a PCCS or a mirror"},
    {"--amd-url", &collateral::Services::amd, {"/vcek/v1"}, "URL of AMD's KDS or a mirror"},
    {"--nvidia-rim-url",
     &collateral::Services::nvidia_rim,
     {"/v1/rim"},
     "URL of NVIDIA's RIM service or a mirror"},
    {"--nvidia-ocsp-url",
     &collateral::Services::nvidia_ocsp,
     {},
     "URL of NVIDIA's OCSP responder or a mirror"},
});

Outcome<collateral::Services> read_collateral_services(const CollateralOptions& options) {
  const collateral::Services vendors;
  collateral::Services out = options.services;
  for (const MirrorOption& option : mirror_options) {
    collateral::Service& service = out.*option.service;
    if (!net::parse_url(service.url) || service.url.contains('?')) {
      return refuse(errc::usage_wrong, option.name,
                    "Expected an http or https URL without a user name or query");
    }
    const std::string url(trim_right(service.url, "/"));
    for (const std::string_view path : option.api_paths)
      if (!path.empty() && url.ends_with(path)) service.url.resize(url.size() - path.size());
    if (trim_right(service.url, "/") != (vendors.*option.service).url)
      service.access.trust.ca_file = options.ca_file;
  }
  if (options.key_file.empty()) return out;
  DAYMARK_TRY(const std::vector<Byte> secret, read_secret(options.key_file));
  const std::string_view key = trim(text_of(secret), " \t\r\n\xEF\xBB\xBF");
  if (key.empty() || !is_printable_ascii(key) || key.contains(' ')) {
    return refuse(errc::usage_wrong, options.key_file,
                  "The file must contain only the service key");
  }
  out.nvidia_rim.access.bearer = out.nvidia_ocsp.access.bearer = key;
  return out;
}

void print_fetch_report(const collateral::FetchReport& report, const std::string& directory,
                        UnixMillis now, const Session& session) {
  nlohmann::ordered_json document{{"directory", sanitise(directory)},
                                  {"fetched", nlohmann::ordered_json::array()},
                                  {"missing", nlohmann::ordered_json::array()}};
  std::string text;
  for (const collateral::FetchedFile& one : report.fetched) {
    const bool is_expired = one.valid_until < now;
    const std::string end = to_rfc3339(one.valid_until);
    document["fetched"].push_back(
        {{"name", one.name}, {"file", one.file}, {"valid_until", end}, {"expired", is_expired}});
    text += fmt::format("fetched  {} ({} {})\n", one.name,
                        is_expired ? "EXPIRED on" : "valid until", end);
  }
  for (const collateral::MissingCollateral& one : report.missing) {
    const std::string message = describe(one.reason, session.language());
    nlohmann::ordered_json reason = error_json(one.reason.error.code, session.language());
    reason["text"] = message;
    document["missing"].push_back({{"name", sanitise(one.name)}, {"reason", reason}});
    text += fmt::format("missing  {}: {}\n", sanitise(one.name), message);
  }
  text += fmt::format("Saved {} {} in {}.\n", report.fetched.size(),
                      report.fetched.size() == 1 ? "file" : "files", sanitise(directory));
  if (!report.missing.empty())
    document["error"] = error_json(errc::fetch_incomplete, session.language());
  session.print(document, text);
}

Outcome<Exit> run_evidence_fetch(const CollateralOptions& options, const Session& session) {
  collateral::FetchContext context;
  DAYMARK_TRY(context.services, read_collateral_services(options));
  if (!options.chain.empty()) {
    DAYMARK_TRY(context.chain, read_text(options.chain, evidence::evidence_file_max));
  }
  DAYMARK_CHECK(make_folder(options.out));
  DAYMARK_TRY(context.saved, evidence::cvm::read_collateral({&options.out, 1}));
  context.now = session.clock()->now();
  context.read = [](const std::string& file) {
    return read_file(file, evidence::evidence_file_max);
  };
  context.write = [&](const std::string& name, ByteView content) -> Outcome<void> {
    const std::string path = options.out + "/" + name;
    const auto saved = read_file(path, content.size());
    if (saved && equal(*saved, content)) return {};
    return write_file(path, content);
  };
  context.send = [](const net::HttpCall& call, const net::HttpAccess& access) {
    return net::HttpConnection(access).send(call);
  };
  context.pause = [&](Millis span) {
    session.log("The service is busy. Trying again in " + to_words(span) + ".");
    std::this_thread::sleep_for(std::chrono::milliseconds(span.value));
    return true;
  };
  DAYMARK_TRY(const auto report, collateral::fetch_collateral(options.files, context));
  print_fetch_report(report, options.out, context.now, session);
  if (report.missing.empty()) return Exit::success;
  if (session.json()) return Exit::not_done;
  return refuse(errc::fetch_incomplete, {});
}

}  // namespace

void define_evidence_fetch(CLI::App& command, Session& session) {
  auto options = std::make_shared<CollateralOptions>();
  add_required(command, "file", options->files,
               "A GPU cloud's answer (JSON), a TDX quote, an SEV-SNP report or an NVIDIA report");
  add_required(command, "--out", options->out,
               "Directory for `verify evidence --collateral`; the files in it are kept");
  command.add_option("--chain", options->chain,
                     "Certificate chain of a report that has none (PEM, leaf first)");
  for (const MirrorOption& option : mirror_options) {
    add_with_default(command, option.name, (options->services.*option.service).url, option.help);
  }
  command.add_option("--nvidia-key-file", options->key_file,
                     "File with an NGC service key for both of NVIDIA's services (mode 0600)");
  command.add_option("--tls-ca", options->ca_file,
                     "CA certificates to trust for mirrors, in PEM format (default: the system's)");
  command.footer("Example: daymark evidence fetch answer.json --out collateral");
  session.on_run(command, [options, &session] { return run_evidence_fetch(*options, session); });
}

}  // namespace daymark::cli
