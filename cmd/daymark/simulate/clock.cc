// daymark simulate clock advance: moves a simulated clock, and waits for the services to catch up.
#include "common/arguments.h"
#include "common/commands.h"
#include "common/options.h"
#include <fmt/ranges.h>

#include "daymark/base/errors.h"
#include "daymark/base/phrase.h"
#include "daymark/net/clock_advance.h"

namespace daymark::cli {

namespace clock_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "simulate/clock_phrases.def"
#undef DAYMARK_PHRASE
}  // namespace clock_phrase

namespace {

struct AdvanceOptions {
  std::string span;
  std::string step;
  std::string timeout = "60s";
};

Outcome<Millis> nonzero_duration(const std::string& option, const std::string& text) {
  DAYMARK_TRY(const Millis out, duration_argument(option, text));
  if (out.value == 0) return refuse(errc::usage_wrong, option, "Specify more than zero.");
  return out;
}

Outcome<Exit> run_advance(const AdvanceOptions& options, const Session& session) {
  net::ClockAdvance request;
  request.clock_file = session.clock_file();
  if (request.clock_file.empty()) {
    return refuse(errc::usage_wrong, "--clock-file",
                  "Specify the clock file that the services were started with.");
  }
  DAYMARK_TRY(request.span, duration_argument("duration", options.span));
  DAYMARK_TRY(request.timeout, nonzero_duration("--timeout", options.timeout));
  if (!options.step.empty()) {
    DAYMARK_TRY(request.step, nonzero_duration("--step", options.step));
  }
  SystemClock real_time;
  DAYMARK_TRY(const net::AdvancedClock done, net::advance_clock(request, real_time));
  const std::string time = to_rfc3339({(real_time.now() + done.offset).value / 1000 * 1000});
  std::vector<std::string> kinds = done.services;
  kinds.erase(std::ranges::unique(kinds).begin(), kinds.end());
  for (std::string& kind : kinds) {
    const auto count = std::ranges::count(done.services, kind);
    if (count > 1) kind += fmt::format(" ({})", count);
  }
  const std::string names = fmt::format("{}", fmt::join(kinds, ", "));
  session.print({{"time", time}, {"offset_ms", done.offset.value}, {"services", done.services}},
                kinds.empty() ? clock_phrase::no_services.format(session.language(), time)
                              : clock_phrase::caught_up.format(session.language(), time, names));
  return Exit::success;
}

}  // namespace

void define_simulate_clock_advance(CLI::App& command, Session& session) {
  auto options = std::make_shared<AdvanceOptions>();
  add_required(command, "duration", options->span, "How far to move, such as 73h; 0s only waits");
  command.add_option("--step", options->step,
                     "Move at most this far at a time, so that licences are renewed on the way "
                     "(default: all at once)");
  add_with_default(command, "--timeout", options->timeout, "Real time to wait for each step");
  command.footer("Example: daymark simulate clock advance 30d --step 1d --clock-file clock");
  session.on_run(command, [options, &session] { return run_advance(*options, session); });
}

}  // namespace daymark::cli
