// daymark service witness: cosigns a log if it only grows. As a mirror it also stores the entries.
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/authority/protocol/tls_key.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/log.h"
#include "daymark/crypto/key_file.h"
#include "daymark/witness/service.h"

namespace daymark::cli {

namespace {

struct WitnessOptions {
  std::string key_file;
  std::string mirror_key_file;
  std::vector<std::string> log_vkeys;
  std::vector<std::string> log_urls;  ///< Empty, or one for each key.
  net::TlsTrust trust;                ///< For HTTPS log URLs.
  witness::WitnessOptions witness;
};

Outcome<std::vector<witness::WatchedLog>> watched_logs(const WitnessOptions& options) {
  const std::size_t urls = options.log_urls.size();
  if (urls != 0 && urls != options.log_vkeys.size()) {
    return refuse(errc::usage_wrong, "--log-url",
                  "Give one --log-url for each --log, in the same order.");
  }
  std::vector<witness::WatchedLog> out;
  out.reserve(options.log_vkeys.size());
  for (std::size_t i = 0; i < options.log_vkeys.size(); ++i) {
    witness::WatchedLog& log = out.emplace_back(witness::WatchedLog{
        options.log_vkeys[i], urls == 0 ? "" : options.log_urls[i], options.trust});
    const Result<tlog::VerifierKey> key = tlog::parse_vkey(log.vkey);
    if (!key) continue;  // The service reports it.
    const std::string file =
        options.witness.folder + "/tls-" + to_hex(crypto::key_id(key->key).bytes) + ".pin";
    log.trust = authority::following_key_changes(log.trust, log.url, key->key, file);
  }
  return out;
}

Outcome<Exit> serve_witness(WitnessOptions options, const Session& session) {
  DAYMARK_TRY(const crypto::KeyPair key, crypto::read_key_pair(options.key_file));
  options.witness.signer = {key.name, key.sign};
  if (!options.mirror_key_file.empty()) {
    DAYMARK_TRY(const crypto::KeyPair second, crypto::read_key_pair(options.mirror_key_file));
    options.witness.mirror_signer = tlog::NoteSigner{second.name, second.sign};
    options.witness.mirror = true;
  }
  DAYMARK_TRY(options.witness.logs, watched_logs(options));
  options.witness.log = [](const std::string& line) {
    write_log(LogLevel::warning, "witness", line);
  };
  const std::unique_ptr<Clock> clock = session.clock();
  const auto ready = [&](const std::string& url) {
    fmt::print("{}: {} at {}\n", options.witness.mirror ? "mirror" : "witness", key.name, url);
    std::fflush(stdout);
  };
  DAYMARK_CHECK(witness::run_witness(options.witness, *clock, ready));
  return Exit::success;
}

}  // namespace

void define_service_witness(CLI::App& command, Session& session) {
  auto options = std::make_shared<WitnessOptions>();
  add_required(command, "--key", options->key_file, "Secret key file of the witness (mode 0600)");
  add_required(command, "--data-dir", options->witness.folder, "Directory for the witness's state");
  add_required(command, "--log", options->log_vkeys,
               "Verifier key of a log to cosign (repeatable)");
  command.add_flag("--as-mirror", options->witness.mirror,
                   "Act as a mirror: store and serve the entries before cosigning");
  command.add_option("--mirror-key", options->mirror_key_file,
                     "Separate key for the mirror; --key then cosigns as a witness");
  command.add_option("--log-url", options->log_urls,
                     "URL from which a mirror fetches the entries, one for each --log");
  add_trust_options(command, options->trust, false);
  net::HttpServerOptions& server = options->witness.server;
  add_listen_options(command, server.address, server.port);
  add_allow_public_option(command, server.allow_public);
  command.footer(
      "Example: daymark service witness --key w1.key --data-dir w1 --log 'log.example+…'");
  session.on_run(command, [options, &session] { return serve_witness(*options, session); });
}

}  // namespace daymark::cli
