#include "gate/unseal/open.h"

#include <cstdlib>
#include <filesystem>

#include "common/arguments.h"
#include "common/home.h"
#include "common/stop_flag.h"
#include "gate/unseal/request.h"
#include <fmt/format.h>
#include <sys/stat.h>

#include "daymark/agent/transport.h"
#include "daymark/base/progress.h"
#include "daymark/crypto/random.h"
#include "daymark/gate/unseal/cleanup_guard.h"
#include "daymark/gate/unseal/memory_directory.h"
#include "daymark/gate/unseal/run_program.h"
#include "daymark/net/signals.h"
#include "daymark/sealing/errors.h"
#include "daymark/sealing/staged_output.h"

namespace daymark::cli {

namespace {

/// If no GPU is selected, this uses the one that the grant was issued to.
Outcome<governor::Transport> connect_to_chip(GovernorAccess access, const ChipId& chip) {
  DAYMARK_TRY(const auto home, home_context());
  const std::string id = to_hex(chip.view());
  const bool is_unspecified = access.socket.empty() && access.chip.empty() && home;
  if (is_unspecified && !installation::chips_named(*home, id).empty()) access.chip = id;
  DAYMARK_TRY(const std::string socket, socket_of(access));
  return agent::socket_transport(socket);
}

Outcome<unseal::OpenedRelease> open_from_options(const UnsealOptions& options) {
  crypto::SystemRandom random;
  return unseal::open_release(options.sealed, options.grant, home_request_keys(),
                              std::bind_front(connect_to_chip, options.governor), random);
}

Outcome<sealing::ContentCount> decrypt_with_progress(const unseal::OpenedRelease& opened,
                                                     const std::string& target,
                                                     const unseal::ReleaseTimer& timer) {
  StopFlag stop;
  const net::StopSignals signals([&] { stop.set(); });
  std::error_code ignored;
  Progress progress("unseal", std::filesystem::file_size(opened.sealed.path, ignored));
  return unseal::decrypt(opened, target, [&](std::uint64_t done) -> Outcome<void> {
    if (stop.token().stop_requested()) return refuse(errc::interrupted, opened.sealed.path);
    if (timer.left() <= Millis{0}) return refuse(errc::grant_over, opened.sealed.path);
    progress.advance_to(done);
    return {};
  });
}

Outcome<void> decrypt_to_memory(const unseal::OpenedRelease& opened, const std::string& target) {
  auto done = unseal::decrypt(opened, target, [](std::uint64_t) { return Outcome<void>(); });
  if (done) return {};
  if (done.error().error.code == errc::file_not_written) done.error().detail += " (--room)";
  return std::unexpected(done.error());
}

Exit print_program_result(const unseal::ProgramResult& result, const UnsealOptions& options,
                          const Session& session) {
  if (result.expired) {
    session.print(
        {{"verdict", "ended"}, {"reason", error_json(errc::grant_ended, session.language())}},
        std::string(sentence(errc::grant_ended, session.language())));
    return Exit::negative;
  }
  if (options.pass_status && !session.json()) return static_cast<Exit>(result.status);
  session.print({{"verdict", "ran"}, {"status", result.status}},
                fmt::format("exited with status {}", result.status));
  return options.pass_status ? static_cast<Exit>(result.status) : exit_of(result.status == 0);
}

}  // namespace

Outcome<Exit> unseal_to(const UnsealOptions& options, const Session& session) {
  DAYMARK_TRY(const unseal::OpenedRelease opened, open_from_options(options));
  if (!opened.grant.policy.programs.empty()) {
    return refuse(errc::grant_program, "--out",
                  "run one of the allowed programs after -- instead of using --out");
  }
  const std::unique_ptr<Clock> clock = session.clock();
  const unseal::ReleaseTimer timer(*clock, opened.grant.life);
  // Only this user can read the data until they decide otherwise.
  ::umask(S_IRWXG | S_IRWXO);
  crypto::SystemRandom random;
  sealing::StagedOutput staged(options.out, random);
  DAYMARK_TRY(const auto guard, unseal::CleanupGuard::start(staged.path()));
  DAYMARK_TRY(const sealing::ContentCount count,
              decrypt_with_progress(opened, staged.path(), timer));
  DAYMARK_CHECK(staged.commit());
  if (!options.keep_key) home_request_keys().erase(opened.request_key);
  const std::string ends = to_rfc3339(opened.grant.ends);
  session.print(
      {{"out", options.out}, {"files", count.files}, {"bytes", count.bytes}, {"ends", ends}},
      fmt::format("{}: {} files, {} bytes, released until {}. Delete them by then.", options.out,
                  count.files, count.bytes, ends));
  return Exit::success;
}

Outcome<Exit> unseal_for(const UnsealOptions& options, const Session& session) {
  DAYMARK_TRY(const Millis notice, duration_argument("--notice", options.notice));
  DAYMARK_TRY(unseal::OpenedRelease opened, open_from_options(options));
  DAYMARK_TRY(const gate::OpenedProgram program,
              unseal::open_allowed_program(options.command.front(), opened.grant.policy));
  const std::unique_ptr<Clock> clock = session.clock();
  const unseal::ReleaseTimer timer(*clock, opened.grant.life);
  DAYMARK_TRY(const auto memory, unseal::MemoryDirectory::make(options.room));
  if (memory.may_swap()) {
    session.log("the decrypted data is in memory that this system may write to swap");
  }
  const std::string path = memory.path() + "/" + unseal::decrypted_name(options.sealed);
  DAYMARK_CHECK(decrypt_to_memory(opened, path));
  crypto::erase(opened.grant.key);
  if (!options.keep_key) home_request_keys().erase(opened.request_key);
  ::setenv("DAYMARK_DATA", path.c_str(), 1);  // NOLINT(concurrency-mt-unsafe): there is one thread
  const auto warn = [&](Millis left) {
    session.log(
        fmt::format("the release expires in {}; asking the program to exit", to_words(left)));
  };
  DAYMARK_TRY(const unseal::ProgramResult result,
              unseal::run_until_expiry(program, unseal::with_data_path(options.command, path),
                                       timer, notice, warn));
  return print_program_result(result, options, session);
}

}  // namespace daymark::cli
