// daymark gate seal: encrypts data for GPUs that meet a policy.
#include <filesystem>

#include "common/commands.h"
#include "common/stop_flag.h"
#include "gate/seal/shared.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/progress.h"
#include "daymark/crypto/random.h"
#include "daymark/net/signals.h"
#include "daymark/sealing/encrypt.h"

namespace daymark::cli {

namespace {

struct SealOptions {
  sealing::SealPaths paths;
  std::string policy;
};

/// The total for the progress bar. It is not computed when there is no terminal to show it.
std::uint64_t total_size(const std::string& path, const Session& session) {
  std::error_code failed;
  if (!session.at_terminal()) return 0;
  if (!std::filesystem::is_directory(path, failed)) return std::filesystem::file_size(path, failed);
  std::uint64_t out = 0;
  for (std::filesystem::recursive_directory_iterator at(path, failed), end; !failed && at != end;
       at.increment(failed)) {
    std::error_code ignored;
    if (at->is_regular_file(ignored)) out += at->file_size(ignored);
  }
  return out;
}

Outcome<sealing::SealSummary> seal_with_progress(const sealing::SealPaths& paths,
                                                 const std::string& policy,
                                                 const Session& session) {
  StopFlag stop;
  const net::StopSignals signals([&] { stop.set(); });
  Progress progress("seal", total_size(paths.data, session));
  crypto::SystemRandom random;
  return sealing::seal_data(paths, policy, random, [&](std::uint64_t done) -> Outcome<void> {
    if (stop.token().stop_requested()) return refuse(errc::interrupted, paths.out);
    progress.advance_to(done);
    return {};
  });
}

Outcome<Exit> run_seal(const SealOptions& options, const Session& session) {
  DAYMARK_TRY(const std::string policy, sealing::read_policy_file(options.policy, builtin_zones()));
  DAYMARK_TRY(const sealing::SealPaths paths, sealing::resolve_seal_paths(options.paths));
  DAYMARK_TRY(const sealing::SealSummary sealed, seal_with_progress(paths, policy, session));
  session.print(
      {{"sealed", paths.out},
       {"key", paths.key},
       {"id", to_hex(sealed.id)},
       {"files", sealed.count.files},
       {"bytes", sealed.count.bytes}},
      fmt::format("{}: {} files, {} bytes. Send this file to the host.\n"
                  "{}: the key. Keep it secret; the data cannot be decrypted without it.\n"
                  "Next, run this on the host: daymark gate unseal --request {}",
                  paths.out, sealed.count.files, sealed.count.bytes, paths.key,
                  std::filesystem::path(paths.out).filename().string()));
  return Exit::success;
}

}  // namespace

void define_gate_seal(CLI::App& command, Session& session) {
  auto options = std::make_shared<SealOptions>();
  CLI::Option* data =
      command.add_option("data", options->paths.data, "File or directory to encrypt");
  command.add_option(
      "--policy", options->policy,
      "Policy that defines which GPUs may receive the key (JSON; see docs/spec/sealed-data.md)");
  command.add_option("--out", options->paths.out,
                     "Sealed file to write (default: next to the data, ending in .sealed)");
  command.add_option("--data-key", options->paths.key,
                     "Key file to write (default: next to the sealed file, ending in .key)");
  command.footer(
      "Example: daymark gate seal records/ --policy policy.json --out records.sealed\n"
      "Example policy: {\"charter\": \"3ba5…\", \"licence\": true, \"lasts\": \"8h\",\n"
      "  \"zone\": {\"near\": \"1.35,103.82\", \"within_km\": 500}}");
  // Otherwise an extra argument after a subcommand would be taken as the data to seal.
  for (CLI::App* const other : command.get_subcommands({}))
    other->excludes(data);
  command.callback([options, &command, &session] {
    if (!command.get_subcommands().empty()) return;
    if (options->paths.data.empty() || options->policy.empty()) {
      throw CLI::RequiredError("A file or directory to seal, together with --policy,");
    }
    session.run([&] { return run_seal(*options, session); });
  });
}

}  // namespace daymark::cli
