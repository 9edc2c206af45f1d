#include "daymark/os/supervisor/supervisor.h"

#include <algorithm>
#include <set>

#include "daymark/base/error_table.h"
#include "daymark/base/time.h"

namespace daymark::supervisor {

namespace {

constexpr Millis shortest_wait = seconds(1);
constexpr Millis longest_wait = seconds(30);
constexpr Millis steady_after = minutes(1);
constexpr Millis end_step{20};

}  // namespace

Millis restart_wait(Millis last_wait, Millis ran) {
  if (ran >= steady_after) return shortest_wait;
  return std::clamp(last_wait + last_wait, shortest_wait, longest_wait);
}

Outcome<void> Supervisor::add(Part part, TickMillis now) {
  DAYMARK_TRY(auto process, start_(part.command));
  parts_.push_back({std::move(part), std::move(process), now});
  return {};
}

void Supervisor::look(TickMillis now) {
  for (Running& one : parts_) {
    if (!one.process) {
      if (now - one.since >= one.wait) start_again(one, now);
      continue;
    }
    const std::optional<int> status = one.process->ended();
    if (status) note_death(one, *status, now);
  }
}

void Supervisor::note_death(Running& one, int status, TickMillis now) {
  one.wait = restart_wait(one.wait, now - one.since);
  one.since = now;
  one.process.reset();
  tell_(one.part.name + " exited with status " + std::to_string(status) + " and will restart in " +
        to_words(one.wait) + "; see " + one.part.command.log_file);
}

void Supervisor::start_again(Running& one, TickMillis now) {
  auto process = start_(one.part.command);
  if (!process) {
    one.wait = restart_wait(one.wait, {});
    tell_(one.part.name + ": " + describe(process.error()));
  } else {
    one.process = *std::move(process);
  }
  one.since = now;
}

std::vector<std::string> Supervisor::down() const {
  std::vector<std::string> out;
  for (const Running& one : parts_) {
    if (!one.process) out.push_back(one.part.name);
  }
  return out;
}

void Supervisor::end(Millis patience, const std::function<void(Millis)>& pause) {
  std::set<unsigned, std::greater<>> ranks;
  for (const Running& one : parts_)
    ranks.insert(one.part.rank);
  for (const unsigned rank : ranks)
    end_rank(rank, patience, pause);
  parts_.clear();
}

void Supervisor::end_rank(unsigned rank, Millis patience,
                          const std::function<void(Millis)>& pause) {
  std::vector<Process*> left;
  for (const Running& one : parts_) {
    if (one.part.rank == rank && one.process) left.push_back(one.process.get());
  }
  for (Process* process : left)
    process->ask_end();
  for (Millis waited{}; waited < patience; waited = waited + end_step) {
    std::erase_if(left, [](Process* process) { return process->ended().has_value(); });
    if (left.empty()) return;
    pause(end_step);
  }
  for (Process* process : left)
    process->end_now();
}

}  // namespace daymark::supervisor
