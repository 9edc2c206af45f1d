#include <atomic>
#include <filesystem>
#include <thread>

#include "common/arguments.h"
#include "unseal/grant.h"
#include "unseal/key.h"
#include "unseal/memory.h"
#include "unseal/open.h"
#include "unseal/process.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/net/signals.h"
#include "daymark/sealing/content.h"
#include "daymark/sealing/errors.h"

namespace daymark::cli {

namespace {

constexpr std::chrono::milliseconds look_pause{20};

/// "train.parquet" for "train.parquet.sealed".
std::string name_of_data(const std::string& sealed) {
  std::string out = std::filesystem::path(sealed).filename().string();
  constexpr std::string_view ending = ".sealed";
  if (out.ends_with(ending)) out.resize(out.size() - ending.size());
  return out.empty() ? "data" : out;
}

/// An argument "{}", or what stands so behind '=', becomes the place of the data.
std::vector<std::string> with_place(std::vector<std::string> arguments, const std::string& place) {
  for (std::string& argument : arguments) {
    if (argument == "{}" || argument.ends_with("={}"))
      argument.replace(argument.size() - 2, 2, place);
  }
  return arguments;
}

Outcome<gate::OpenedProgram> permitted_program(const std::string& command,
                                               const sealing::ReleasePolicy& policy) {
  DAYMARK_TRY(gate::OpenedProgram program, gate::open_program(command));
  const auto& listed = policy.programs;
  const bool may_read = listed.empty() || std::ranges::find(listed, program.digest) != listed.end();
  if (may_read) return program;
  return refuse(errc::grant_program, program.path, "its SHA-256 is " + to_hex(program.digest));
}

Outcome<void> unpack_to_memory(const OpenedRelease& opened, const std::string& to) {
  sealing::StreamOpener stream(opened.grant.key, opened.sealed.found.header.start,
                               opened.sealed.chunks());
  PosixCalls calls;
  auto done = sealing::unpack(stream, {calls, to, {}});
  if (done) return {};
  if (done.error().error.code == errc::file_not_written) done.error().detail += " (--room)";
  return std::unexpected(done.error());
}

/// Whether the system writes memory to any disk: a line for each, below a title.
bool has_swap() {
  const auto disks = read_text("/proc/swaps");
  return disks && std::ranges::count(*disks, '\n') > 1;
}

/// How the program ended.
struct ProgramEnd {
  int status = 0;
  bool by_time = false;
};

/// Until the program ends, or the release does: it is asked to end `notice` before.
class ReleaseWatch {
 public:
  ReleaseWatch(ContainedProgram& program, const ReleaseTime& time, Millis notice)
      : program_(program), time_(time), notice_(notice) {}

  ProgramEnd run(const Session& session) {
    std::atomic<unsigned> stops{0};
    const net::StopSignals signals([&] { ++stops; });
    while (true) {
      if (const std::optional<int> status = program_.ended()) return {*status, by_time_};
      look(stops, session);
      std::this_thread::sleep_for(look_pause);
    }
  }

 private:
  void look(unsigned stops, const Session& session) {
    const Millis left = time_.left();
    by_time_ = by_time_ || left <= Millis{0};
    const bool is_late = asked_at_ && *asked_at_ - left >= notice_;
    if (by_time_ || stops > 1 || is_late) return program_.end_now();
    if (asked_at_ || (stops == 0 && left > notice_)) return;
    if (stops == 0) {
      session.log(
          fmt::format("the release expires in {}; asking the program to exit", to_words(left)));
    }
    asked_at_ = left;
    program_.ask_end();
  }

  ContainedProgram& program_;
  const ReleaseTime& time_;
  Millis notice_;
  std::optional<Millis> asked_at_;  ///< what was left then
  bool by_time_ = false;
};

Exit print_end(const ProgramEnd& end, const UnsealOptions& options, const Session& session) {
  if (end.by_time) {
    session.print(
        {{"verdict", "ended"}, {"reason", error_json(errc::grant_ended, session.language())}},
        std::string(sentence(errc::grant_ended, session.language())));
    return Exit::negative;
  }
  if (options.pass_status && !session.json()) return static_cast<Exit>(end.status);
  session.print({{"verdict", "ran"}, {"status", end.status}},
                fmt::format("exited with status {}", end.status));
  return options.pass_status ? static_cast<Exit>(end.status) : exit_of(end.status == 0);
}

}  // namespace

Outcome<Exit> unseal_for(const UnsealOptions& options, const Session& session) {
  DAYMARK_TRY(const Millis notice, duration_argument("--notice", options.notice));
  DAYMARK_TRY(OpenedRelease opened, open_release(options.sealed, options.grant, options.governor));
  DAYMARK_TRY(const gate::OpenedProgram program,
              permitted_program(options.command.front(), opened.grant.policy));
  const std::unique_ptr<Clock> clock = session.clock();
  const ReleaseTime time(*clock, opened.grant.life);
  DAYMARK_TRY(const MemoryFolder memory, MemoryFolder::make(options.room));
  if (memory.may_swap() && has_swap()) {
    session.log("the decrypted data is in memory that this system may write to swap");
  }
  const std::string place = memory.path() + "/" + name_of_data(options.sealed);
  DAYMARK_CHECK(unpack_to_memory(opened, place));
  crypto::erase(opened.grant.key);
  if (!options.keep_key) delete_request_key(opened.request);
  // Nobody else reads the environment: there is one thread.
  ::setenv("DAYMARK_DATA", place.c_str(), 1);  // NOLINT(concurrency-mt-unsafe)
  DAYMARK_TRY(ContainedProgram running,
              ContainedProgram::start(program, with_place(options.command, place)));
  return print_end(ReleaseWatch(running, time, notice).run(session), options, session);
}

}  // namespace daymark::cli
