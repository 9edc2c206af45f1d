#include "daymark/gate/unseal/run_program.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <filesystem>
#include <string_view>
#include <thread>

#include "daymark/base/hex.h"
#include "daymark/gate/unseal/contained_program.h"
#include "daymark/net/signals.h"
#include "daymark/sealing/errors.h"

namespace daymark::unseal {

Outcome<gate::OpenedProgram> open_allowed_program(const std::string& command,
                                                  const sealing::ReleasePolicy& policy) {
  DAYMARK_TRY(gate::OpenedProgram program, gate::open_program(command));
  const auto& listed = policy.programs;
  if (listed.empty() || std::ranges::find(listed, program.digest) != listed.end()) return program;
  return refuse(errc::grant_program, program.path, "its SHA-256 is " + to_hex(program.digest));
}

std::string decrypted_name(const std::string& sealed_file) {
  std::string out = std::filesystem::path(sealed_file).filename().string();
  constexpr std::string_view extension = ".sealed";
  if (out.ends_with(extension)) out.resize(out.size() - extension.size());
  return out.empty() ? "data" : out;
}

std::vector<std::string> with_data_path(std::vector<std::string> arguments,
                                        const std::string& path) {
  for (std::string& argument : arguments) {
    if (argument == "{}" || argument.ends_with("={}")) {
      argument.replace(argument.size() - 2, 2, path);
    }
  }
  return arguments;
}

StopSchedule::Action StopSchedule::next(Millis left, unsigned interrupts) {
  expired_ = expired_ || left <= Millis{0};
  const bool is_overdue = left_at_terminate_ && *left_at_terminate_ - left >= notice_;
  if (expired_ || interrupts > 1 || is_overdue) return Action::kill;
  if (left_at_terminate_ || (interrupts == 0 && left > notice_)) return Action::wait;
  left_at_terminate_ = left;
  return Action::terminate;
}

Outcome<ProgramResult> run_until_expiry(const gate::OpenedProgram& program,
                                        const std::vector<std::string>& arguments,
                                        const ReleaseTimer& timer, Millis notice,
                                        const std::function<void(Millis)>& on_expiring) {
  constexpr std::chrono::milliseconds poll_interval{20};
  DAYMARK_TRY(ContainedProgram running, ContainedProgram::start(program, arguments));
  std::atomic<unsigned> interrupts{0};
  const net::StopSignals signals([&] { ++interrupts; });
  StopSchedule schedule(notice);
  while (true) {
    if (const auto status = running.exit_status())
      return ProgramResult{*status, schedule.expired()};
    const Millis left = timer.left();
    const StopSchedule::Action action = schedule.next(left, interrupts);
    if (action == StopSchedule::Action::kill) running.kill();
    if (action == StopSchedule::Action::terminate) {
      if (interrupts == 0) on_expiring(left);
      running.terminate();
    }
    std::this_thread::sleep_for(poll_interval);
  }
}

}  // namespace daymark::unseal
