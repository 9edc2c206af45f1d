// The gate: work starts when the chip permits it, and stands still when the permit ends.
//
// It is cooperative (level L1): docs/design/threat-model.md lists the ways round it. What it adds
// is that honest operators are stopped at the right moment, with the chip's own reason, and lose
// nothing: a program is asked to save its work, paused, and resumed when the chip permits again.
#pragma once

#include <atomic>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/random.h"
#include "daymark/base/time.h"
#include "daymark/gate/job_watch.h"
#include "daymark/gate/program.h"
#include "daymark/governor/client.h"

namespace daymark::gate {

/// A signed model, as a list of approved programs has it.
struct ModelEntry {
  std::string name;
  Digest statement{};  ///< SHA-256 of what was signed (evidence/models/model_signing.h)
};

struct GateOptions {
  std::vector<std::string> command;  ///< program and arguments, not empty
  std::string programs_file;         ///< approved programs; empty where none are demanded
  /// Further lists: the licence's, a policy's, and those that wait to take their place.
  std::vector<std::string> more_programs_files;
  std::uint32_t world_size = 1;
  std::uint8_t job_class = 0;
  Millis duration = hours(24);  ///< asked for; the chip grants what it may
  Millis drain = Millis{300};   ///< real time between the checkpoint signal and the pause
  Millis poll = Millis{100};    ///< real time between two looks
  Millis ending = seconds(30);  ///< real time between the request to end and the end by force
  /// What the program serves: the chip must approve both, and its permit names the model.
  std::optional<ModelEntry> model = {};  // NOLINT(readability-redundant-member-init)
  /// To run under; none: a new one. Its chip may have a permit of that job, which this one
  /// replaces.
  std::optional<JobId> job = {};  // NOLINT(readability-redundant-member-init)
};

enum class GateEvent { started, renewed, paused, resumed, ended };

/// What happened, for a log: the event, the chip's time, and the chip's reason where it said no.
struct GateNote {
  GateEvent event = GateEvent::started;
  UnixMillis time;
  Errc reason{};
  /// The file that a watch objected to, and what it found; else empty.
  std::string subject = {};  // NOLINT(readability-redundant-member-init)
  std::string detail = {};   // NOLINT(readability-redundant-member-init)
};

struct GatePeers {
  governor::Client* governor = nullptr;
  Clock* clock = nullptr;
  Random* random = nullptr;
  std::function<void(const GateNote&)> note;  ///< may be empty
  std::vector<JobWatch*> watches = {};        // NOLINT(readability-redundant-member-init)
};

/// Runs the command under permits until it ends and returns its exit status. Once `stop` is set the
/// program is asked to end, and ended by force where it does not: nobody renews its permit any
/// more. What a watch objects to has the work stand still as the end of a permit does.
/// Errors: errc::gate_*, and the chip's own refusal (errc::gov_*) where the first permit is
/// refused: then nothing was started.
[[nodiscard]] Outcome<int> run_gate(const GateOptions& options, const GatePeers& peers,
                                    const std::atomic<bool>& stop);

[[nodiscard]] std::string_view name_of(GateEvent event);

}  // namespace daymark::gate
