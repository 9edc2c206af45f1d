// daymark gate open: opens the kernel gate for a stated time, in an emergency.
#include "common/arguments.h"
#include "common/commands.h"
#include "common/home.h"
#include "gate/enforce.h"
#include <fmt/format.h>
#include <unistd.h>

#include "daymark/base/text.h"
#include "daymark/crypto/random.h"
#include "daymark/gate/cluster/local_host.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/kernel_gate.h"
#include "daymark/gate/permits/emergency_opening.h"

namespace daymark::cli {

namespace {

struct OpeningOptions {
  std::string span;
  std::string reason;
  std::vector<std::string> slices;
  bool end = false;
};

/// Removes control characters, and cuts the text to the length that the record allows.
std::string opening_text(std::string_view text) {
  return std::string(utf8_prefix(sanitise(text), authority::gate_opening_text_max));
}

/// The kernel has already been changed, and a full disk must not undo that in an emergency.
bool warn_unless_recorded(const Outcome<void>& recorded, const Session& session) {
  if (!recorded) session.log("Warning: This could not be recorded: " + describe(recorded.error()));
  return recorded.has_value();
}

Outcome<Exit> end_opening(const OpeningOptions& options, const Session& session) {
  // After a reboot there may be a record of the opening, but no gate yet.
  const Outcome<kernel::GateSnapshot> gate = kernel::view_gate({.groups = options.slices});
  if (gate || gate.error().error.code != errc::enforce_no_gate)
    DAYMARK_CHECK(kernel::open_gate_for({.groups = options.slices}, {}));
  const bool is_recorded = warn_unless_recorded(
      permits::record_opening_end(installation::Directory(home_folder()), session.clock()->now()),
      session);
  const bool was_opened = gate && gate->opening > Millis{0};
  session.print({{"ended", was_opened}, {"recorded", is_recorded}},
                was_opened ? "The opening has ended." : "No opening was in effect.");
  return Exit::success;
}

Outcome<Exit> begin_opening(const OpeningOptions& options, const Session& session) {
  DAYMARK_TRY(const Millis span, duration_argument("--for", options.span));
  if (span < seconds(1) || span > authority::gate_opening_max) {
    return refuse(errc::usage_wrong, "--for",
                  "Specify between 1s and 24h. To extend an opening, run the command again.");
  }
  if (options.reason.size() > authority::gate_opening_text_max) {
    return refuse(errc::usage_wrong, "--reason", "Use at most 200 bytes.");
  }
  const installation::Directory home(home_folder());
  DAYMARK_TRY(const kernel::GateSnapshot gate, kernel::view_gate({.groups = options.slices}));
  DAYMARK_CHECK(kernel::open_gate_for({.groups = options.slices}, span));
  thaw_jobs(gate.groups, home);
  const UnixMillis now = session.clock()->now();
  const UnixMillis from{now.value - (now.value % 1000)};
  const authority::GateOpening opening{
      from, from + span, opening_text(calling_user()),
      opening_text(trim(options.reason).empty() ? "no reason given" : options.reason)};
  crypto::SystemRandom random;
  const bool is_recorded =
      warn_unless_recorded(permits::record_opening(home, opening, random), session);
  const std::string until = to_rfc3339(opening.until);
  session.print({{"gate", "open"}, {"until", until}, {"recorded", is_recorded}},
                fmt::format("The gate is open until {}, and frozen jobs continue. To close it "
                            "earlier, run `daymark gate open --end`.",
                            until));
  return Exit::success;
}

Outcome<Exit> run_gate_open(const OpeningOptions& options, const Session& session) {
  if (options.span.empty() && !options.end) {
    return refuse(errc::usage_wrong, "gate open", "Specify a time such as `--for 30m`, or --end.");
  }
  if (::geteuid() != 0) return refuse(errc::usage_wrong, "gate open", "Run this command as root.");
  // Fail if DAYMARK_HOME names no installation, because the opening could not be recorded.
  DAYMARK_CHECK(cluster::local_governors(home_folder()));
  return options.end ? end_opening(options, session) : begin_opening(options, session);
}

}  // namespace

void define_gate_open(CLI::App& command, Session& session) {
  auto options = std::make_shared<OpeningOptions>();
  CLI::Option* span =
      command.add_option("--for", options->span, "How long, such as 30m; at most 24h");
  CLI::Option* reason = command.add_option(
      "--reason", options->reason,
      "Why, for `daymark status`, the ledger and the authority; one line of at most 200 bytes");
  command.add_flag("--end", options->end, "End the opening now")->excludes(span, reason);
  command.add_option("--slice", options->slices,
                     "Open the gate attached to these cgroups (default: any on this machine)");
  command.footer(
      "Metering continues, and the opening is recorded. It replaces any current opening.\n"
      "Example: daymark gate open --for 30m --reason \"authority unreachable\"");
  session.on_run(command, [options, &session] { return run_gate_open(*options, session); });
}

}  // namespace daymark::cli
