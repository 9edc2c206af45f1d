#include "daymark/audit/inspection/challenge_watcher.h"

#include <algorithm>
#include <filesystem>
#include <vector>

#include <fmt/format.h>
#include <sys/stat.h>

#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/challenge.h"

namespace daymark::inspection {

namespace {

namespace fs = std::filesystem;

constexpr Millis retry_delay = seconds(30);

bool is_challenge_name(const fs::path& path) {
  return equals_ignore_case(path.extension().string(), ".challenge") &&
         !path.filename().string().starts_with('.');
}

/// True if the file already contains an answer to this challenge.
bool is_answered(const std::string& answer, const Digest& challenge) {
  const auto file = read_file(answer, stocktake::answer_size_max);
  if (!file) return false;
  const auto parsed = stocktake::parse_answer(*file);
  return parsed && parsed->statement.challenge == challenge;
}

}  // namespace

std::string answer_beside(const std::string& challenge, const std::string& host) {
  const fs::path path(challenge);
  return (path.parent_path() / (path.stem().string() + "." + host + ".answer")).string();
}

void ChallengeWatcher::scan(Clock& clock, const Answer& answer) {
  std::error_code failed;
  std::vector<std::string> paths;
  for (fs::directory_iterator at(directory_, failed), end; !failed && at != end;
       at.increment(failed))
    if (is_challenge_name(at->path())) paths.push_back(at->path().string());
  const std::string problem = failed ? failed.message() : "";
  if (std::exchange(last_directory_error_, problem) != problem && failed) {
    log_(fmt::format("{}: {}; challenges will be answered once the directory exists", directory_,
                     problem));
  }
  std::ranges::sort(paths);
  for (const std::string& path : paths)
    scan_file(path, clock, answer);
}

void ChallengeWatcher::scan_file(const std::string& path, Clock& clock, const Answer& answer) {
  struct stat now{};
  if (::stat(path.c_str(), &now) != 0 || !S_ISREG(now.st_mode)) return;
  constexpr std::int64_t nanos = 1'000'000'000;
  // We use ctime rather than mtime, so that a file whose permissions were fixed is read again.
  const std::int64_t changed = now.st_ctim.tv_sec * nanos + now.st_ctim.tv_nsec;
  FileState& state = files_[path];
  if (state.changed != changed || state.size != now.st_size) {
    state = {};
    state.changed = changed;
    state.size = now.st_size;
  }
  using enum FileState::Stage;
  if (state.stage == fresh || state.stage == unreadable) read(path, state);
  if (state.stage == open) try_answer(path, state, clock, answer);
}

void ChallengeWatcher::read(const std::string& path, FileState& state) const {
  using enum FileState::Stage;
  const auto file = read_file(path);
  const auto parsed = file ? about(stocktake::parse_challenge(*file), "")
                           : Outcome<stocktake::Challenge>(std::unexpected(file.error()));
  if (!parsed) {
    const bool was_unreadable = std::exchange(state.stage, unreadable) == unreadable;
    if (!was_unreadable) return;
    state.stage = finished;
    return log_once(path, state,
                    describe(Failure(parsed.error().error, "", parsed.error().detail)));
  }
  state.digest = stocktake::digest_of_challenge(*file);
  state.from = parsed->from;
  state.until = parsed->until;
  state.stage = is_answered(answer_beside(path, host_), state.digest) ? finished : open;
  if (state.stage == finished) log_once(path, state, "already answered");
}

void ChallengeWatcher::try_answer(const std::string& path, FileState& state, Clock& clock,
                                  const Answer& answer) const {
  const UnixMillis now = clock.now();
  if (now < state.from) {
    return log_once(path, state,
                    "will be answered when its window opens at " + to_rfc3339(state.from));
  }
  if (now > state.until) {
    return log_once(path, state, "came too late: its window closed at " + to_rfc3339(state.until));
  }
  if (clock.tick() < state.retry_at) return;
  const AnswerTask task{path, answer_beside(path, host_)};
  const Outcome<void> done = answer(task);
  state.retry_at = clock.tick() + retry_delay;
  if (done) state.stage = FileState::Stage::finished;
  log_once(path, state, done ? "answered by " + task.answer : describe(done.error()));
}

void ChallengeWatcher::log_once(const std::string& path, FileState& state,
                                const std::string& what) const {
  if (std::exchange(state.last_message, what) != what) log_(path + ": " + what);
}

}  // namespace daymark::inspection
