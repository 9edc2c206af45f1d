// Watches a directory for stocktake challenges and answers each of them once, in the same
// directory.
//
//   site.challenge  ->  site.node7.answer
//
// Many hosts may share the directory. The answer files are the only state, so a service continues
// correctly after a restart. A file that changes counts as a new challenge.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/base/time.h"

namespace daymark::inspection {

/// Returns the default path of the host's answer, which is beside the challenge.
[[nodiscard]] std::string answer_beside(const std::string& challenge, const std::string& host);

struct AnswerTask {
  std::string challenge;
  std::string answer;  ///< The file to write.
};

/// This class is not thread-safe.
class ChallengeWatcher {
 public:
  using Answer = std::function<Outcome<void>(const AnswerTask& task)>;
  using Log = std::function<void(const std::string& line)>;

  /// `log` receives one log line when a challenge is answered, is waiting, is too late or is
  /// invalid, and one for each new reason why answering failed.
  ChallengeWatcher(std::string directory, std::string host, Log log)
      : directory_(std::move(directory)), host_(std::move(host)), log_(std::move(log)) {}

  /// Answers new challenges whose window is open, and retries failed ones after 30 seconds.
  void scan(Clock& clock, const Answer& answer);

  // Names from version 0.2.
  using Tell = Log;

  void look(Clock& clock, const Answer& answer) { scan(clock, answer); }

 private:
  /// The state of one file at the last scan.
  struct FileState {
    std::int64_t changed = 0;  ///< In nanoseconds since 1970.
    std::int64_t size = 0;
    enum class Stage : unsigned char {
      fresh,
      unreadable,  ///< It can't be parsed, but may still be being written.
      open,        ///< It is a challenge without an answer.
      finished,    ///< It was answered, or is not a challenge.
    } stage = Stage::fresh;
    Digest digest{};
    UnixMillis from;
    UnixMillis until;
    TickMillis retry_at;  ///< The earliest retry after a failure.
    std::string last_message;
  };

  void scan_file(const std::string& path, Clock& clock, const Answer& answer);
  void read(const std::string& path, FileState& state) const;
  void try_answer(const std::string& path, FileState& state, Clock& clock,
                  const Answer& answer) const;
  void log_once(const std::string& path, FileState& state, const std::string& what) const;

  std::string directory_;
  std::string host_;
  Log log_;
  std::map<std::string, FileState> files_;
  std::string last_directory_error_;
};

}  // namespace daymark::inspection
