#include "daymark/audit/inspection/challenge_watcher.h"

#include <algorithm>
#include <filesystem>
#include <vector>

#include <fmt/format.h>
#include <sys/stat.h>

#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/challenge.h"

namespace daymark::inspection {

namespace {

namespace fs = std::filesystem;

constexpr Millis rest_after_failure = seconds(30);

bool is_challenge_name(const fs::path& path) {
  std::string extension = path.extension().string();
  std::ranges::transform(extension, extension.begin(), [](char c) {
    return 'A' <= c && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  });
  return extension == ".challenge" && !path.filename().string().starts_with('.');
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

void ChallengeWatcher::look(Clock& clock, const Answer& answer) {
  std::error_code failed;
  std::vector<std::string> paths;
  for (fs::directory_iterator at(folder_, failed), end; !failed && at != end; at.increment(failed))
    if (is_challenge_name(at->path())) paths.push_back(at->path().string());
  const std::string problem = failed ? failed.message() : "";
  if (std::exchange(folder_told_, problem) != problem && failed) {
    tell_(fmt::format("{}: {}; challenges will be answered once the directory exists", folder_,
                      problem));
  }
  std::ranges::sort(paths);
  for (const std::string& path : paths)
    look_at(path, clock, answer);
}

void ChallengeWatcher::look_at(const std::string& path, Clock& clock, const Answer& answer) {
  struct stat now{};
  if (::stat(path.c_str(), &now) != 0 || !S_ISREG(now.st_mode)) return;
  constexpr std::int64_t nanos = 1'000'000'000;
  // We use ctime rather than mtime, so that a file whose permissions were fixed is read again.
  const std::int64_t changed = now.st_ctim.tv_sec * nanos + now.st_ctim.tv_nsec;
  Seen& seen = seen_[path];
  if (seen.changed != changed || seen.size != now.st_size) {
    seen = {};
    seen.changed = changed;
    seen.size = now.st_size;
  }
  using enum Seen::Stage;
  if (seen.stage == fresh || seen.stage == doubtful) read(path, seen);
  if (seen.stage == open) try_answer(path, seen, clock, answer);
}

void ChallengeWatcher::read(const std::string& path, Seen& seen) const {
  using enum Seen::Stage;
  const auto file = read_file(path);
  const auto parsed = file ? about(stocktake::parse_challenge(*file), "")
                           : Outcome<stocktake::Challenge>(std::unexpected(file.error()));
  if (!parsed) {
    const bool was_doubtful = std::exchange(seen.stage, doubtful) == doubtful;
    if (!was_doubtful) return;
    seen.stage = settled;
    return tell(path, seen, describe(Failure(parsed.error().error, "", parsed.error().detail)));
  }
  seen.digest = stocktake::digest_of_challenge(*file);
  seen.from = parsed->from;
  seen.until = parsed->until;
  seen.stage = is_answered(answer_beside(path, host_), seen.digest) ? settled : open;
  if (seen.stage == settled) tell(path, seen, "already answered");
}

void ChallengeWatcher::try_answer(const std::string& path, Seen& seen, Clock& clock,
                                  const Answer& answer) const {
  const UnixMillis now = clock.now();
  if (now < seen.from) {
    return tell(path, seen, "will be answered when its window opens at " + to_rfc3339(seen.from));
  }
  if (now > seen.until) {
    return tell(path, seen, "came too late: its window closed at " + to_rfc3339(seen.until));
  }
  if (clock.tick() < seen.again) return;
  const AnswerTask task{path, answer_beside(path, host_)};
  const Outcome<void> done = answer(task);
  seen.again = clock.tick() + rest_after_failure;
  if (done) seen.stage = Seen::Stage::settled;
  tell(path, seen, done ? "answered by " + task.answer : describe(done.error()));
}

void ChallengeWatcher::tell(const std::string& path, Seen& seen, const std::string& what) const {
  if (std::exchange(seen.told, what) != what) tell_(path + ": " + what);
}

}  // namespace daymark::inspection
