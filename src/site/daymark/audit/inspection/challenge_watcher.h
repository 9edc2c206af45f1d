// A folder in which auditors or operators leave challenges: each is answered beside it, once.
//
//   hall.challenge  ->  hall.node7.answer
//
// Many hosts may share the folder. What was answered is known by the answers alone, so a service
// that starts again goes on where it was. A file that changes is a new challenge.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/base/time.h"

namespace daymark::inspection {

/// Where the answer of `host` belongs that nobody gave another name: beside the challenge.
[[nodiscard]] std::string answer_beside(const std::string& challenge, const std::string& host);

struct AnswerTask {
  std::string challenge;
  std::string answer;  ///< the file to write
};

/// Belongs to one thread.
class ChallengeWatcher {
 public:
  using Answer = std::function<Outcome<void>(const AnswerTask& task)>;
  using Tell = std::function<void(const std::string& line)>;

  /// `tell` hears once of each challenge that was answered, waits, came too late or is none, and of
  /// each new reason why one could not be answered.
  ChallengeWatcher(std::string folder, std::string host, Tell tell)
      : folder_(std::move(folder)), host_(std::move(host)), tell_(std::move(tell)) {}

  /// Answers what is new, or was refused half a minute ago, while its window is open.
  void look(Clock& clock, const Answer& answer);

 private:
  /// One file as it was when it was looked at.
  struct Seen {
    std::int64_t changed = 0;  ///< nanoseconds since 1970
    std::int64_t size = 0;
    enum class Stage : unsigned char {
      fresh,
      doubtful,  ///< can't be read, and may still be on its way
      open,      ///< a challenge that has no answer yet
      settled,   ///< answered, or no challenge
    } stage = Stage::fresh;
    Digest digest{};
    UnixMillis from;
    UnixMillis until;
    TickMillis again;  ///< not before, after a failure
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
