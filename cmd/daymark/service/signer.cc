// daymark service signer: signs the licence batches that comply with a rules file.
#include <filesystem>

#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/signers.h"
#include "common/stop_flag.h"
#include <fmt/format.h>

#include "daymark/authority/client/automatic_signer.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/log.h"
#include "daymark/net/clock_follower.h"
#include "daymark/net/signals.h"
#include "daymark/node/installation/directory.h"
#include "daymark/order/signing_rules.h"

namespace daymark::cli {

namespace {

struct SignerOptions {
  std::string key;
  std::string rules;
  AuthorityAccess authority;
  std::uint32_t poll_ms = 1000;
};

/// The log line for one poll; empty if there was nothing to sign.
std::string poll_text(const Outcome<std::optional<client::SignedBatch>>& result) {
  if (!result) return "did not sign: " + describe(result.error());
  const std::optional<client::SignedBatch>& batch = *result;
  if (!batch) return {};
  return fmt::format("signed a batch of {} leaves; {}", batch->leaves,
                     batch->issued ? "it has been issued" : "it needs more signatures");
}

Outcome<std::string> read_rules_text(const std::string& file) {
  constexpr std::size_t size_max = 65'536;
  if (std::error_code error; !std::filesystem::exists(file, error) && !error) {
    return refuse(
        errc::file_not_opened, file,
        "it does not exist; copy rules.json from the fleet's first machine, or pass --rules");
  }
  return read_text(file, size_max);
}

Outcome<Exit> run_signer(SignerOptions options, const Session& session) {
  if (options.key.empty()) options.key = saved_key();
  if (options.key.empty()) {
    return refuse(errc::usage_wrong, "--key",
                  "Specify a party's key, or run `daymark login` with it.");
  }
  if (options.rules.empty()) options.rules = installation::Directory(home_folder()).rules();
  DAYMARK_TRY(const std::string text, read_rules_text(options.rules));
  auto rules = order::parse_signing_rules(text);
  if (!rules) {
    const Failure& inner = rules.error();
    return std::unexpected(
        Failure(inner.error, options.rules, inner.subject + ": " + inner.detail));
  }
  Signers signers;
  DAYMARK_TRY(const auto key, signers.open(options.key));
  DAYMARK_TRY(const authority::AuthorityClient client, client_without_login(options.authority));
  const std::unique_ptr<Clock> clock = session.clock();
  client::AutomaticSigner signer(client, *key, *std::move(rules), *clock);
  StopFlag stop;
  const net::StopSignals signals([&] { stop.set(); });
  write_log(LogLevel::info, "signer", "signing licences under the rules in " + options.rules);
  const net::ClockFollower follower(session.clock_file(), "signer", stop.pacer());
  std::uint64_t batches = 0;
  std::string last_error;
  do {
    const auto done = signer.poll();
    if (done && done->has_value()) stop.pacer().set_summary(std::to_string(++batches));
    const std::string line = poll_text(done);
    if (!line.empty() && line != last_error) {
      write_log(done ? LogLevel::info : LogLevel::warning, "signer", line);
    }
    if (!line.empty()) last_error = done ? "" : line;
  } while (!stop.sleep(std::chrono::milliseconds(options.poll_ms)));
  return Exit::success;
}

}  // namespace

void define_service_signer(CLI::App& command, Session& session) {
  auto options = std::make_shared<SignerOptions>();
  add_key_option(command, options->key,
                 "The party's signing key (default: that of `daymark login`)");
  command.add_option("--rules", options->rules,
                     "JSON file of signing rules (see docs/reference/settings.md; default: "
                     "rules.json in the installation directory)");
  add_authority_options(command, options->authority);
  add_with_default(command, "--poll-ms", options->poll_ms,
                   "Interval between checks for a new batch, in milliseconds of real time");
  command.footer("Example: daymark service signer --key regulator-a.key --rules rules.json");
  session.on_run(command, [options, &session] { return run_signer(*options, session); });
}

}  // namespace daymark::cli
