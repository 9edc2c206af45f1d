// Keeps the parts of one installation running: what dies is started again, and at the end each part
// outlives those that need it.
//
//   Supervisor parts(start_process, tell);
//   DAYMARK_CHECK(parts.add({"authority", command, 1}, tick));
//   while (!stopped) parts.look(tick);
//   parts.end(sleep);
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/os/supervisor/process.h"

namespace daymark::supervisor {

struct Part {
  std::string name;
  Command command;
  /// The parts of the highest rank end first; those of one rank end together.
  unsigned rank = 0;
};

/// How long a part that died stays down: 1 s, then twice as long each time, up to 30 s. One that
/// ran for a minute begins anew.
[[nodiscard]] Millis restart_wait(Millis last_wait, Millis ran);

/// Not thread-safe.
class Supervisor {
 public:
  using Start = std::function<Outcome<std::unique_ptr<Process>>(const Command& command)>;
  using Tell = std::function<void(const std::string& line)>;

  /// `tell` hears of each part that died and of each that can't be started again.
  Supervisor(Start start, Tell tell) : start_(std::move(start)), tell_(std::move(tell)) {}

  /// Starts the part. Errors: those of `start`; then it is none of the parts.
  [[nodiscard]] Outcome<void> add(Part part, TickMillis now);

  /// Starts again what died and has waited long enough.
  void look(TickMillis now);

  /// Ends every part, rank by rank; what does not end within `patience` is killed. `pause` lets
  /// that time pass.
  void end(Millis patience, const std::function<void(Millis)>& pause);

  [[nodiscard]] std::size_t count() const { return parts_.size(); }

  /// Names of the parts that are down now.
  [[nodiscard]] std::vector<std::string> down() const;

 private:
  struct Running {
    Part part;
    std::unique_ptr<Process> process;  ///< none while it is down
    TickMillis since;                  ///< of its start, or of its death
    Millis wait{};                     ///< after its last death
  };

  void note_death(Running& one, int status, TickMillis now);
  void start_again(Running& one, TickMillis now);
  void end_rank(unsigned rank, Millis patience, const std::function<void(Millis)>& pause);

  Start start_;
  Tell tell_;
  std::vector<Running> parts_;
};

}  // namespace daymark::supervisor
