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
  using Tell = std::function<void(const std::string& line)>;

  /// `tell` receives one log line when a challenge is answered, is waiting, is too late or is
  /// invalid, and one for each new reason why answering failed.
  ChallengeWatcher(std::string folder, std::string host, Tell tell)
      : folder_(std::move(folder)), host_(std::move(host)), tell_(std::move(tell)) {}

  /// Answers new challenges whose window is open, and retries failed ones after 30 seconds.
  void look(Clock& clock, const Answer& answer);

 private:
  /// The state of one file at the last scan.
  struct Seen {
    std::int64_t changed = 0;  ///< In nanoseconds since 1970.
    std::int64_t size = 0;
    enum class Stage : unsigned char {
      fresh,
      doubtful,  ///< It can't be parsed, but may still be being written.
      open,      ///< It is a challenge without an answer.
      settled,   ///< It was answered, or is not a challenge.
    } stage = Stage::fresh;
    Digest digest{};
    UnixMillis from;
    UnixMillis until;
    TickMillis again;  ///< The earliest retry after a failure.
    std::string told;
  };

  void look_at(const std::string& path, Clock& clock, const Answer& answer);
  void read(const std::string& path, Seen& seen) const;
  void try_answer(const std::string& path, Seen& seen, Clock& clock, const Answer& answer) const;
  void tell(const std::string& path, Seen& seen, const std::string& what) const;

  std::string folder_;
  std::string host_;
  Tell tell_;
  std::map<std::string, Seen> seen_;
  std::string folder_told_;
};

}  // namespace daymark::inspection
