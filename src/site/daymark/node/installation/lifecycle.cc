#include "daymark/node/installation/lifecycle.h"

#include <charconv>
#include <csignal>
#include <thread>

#include <fmt/format.h>
#include <unistd.h>

#include "daymark/authority/client.h"
#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/log.h"
#include "daymark/net/descriptor.h"
#include "daymark/node/installation/enforcement.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/logs.h"
#include "daymark/node/installation/start.h"
#include "daymark/order/check.h"
#include "daymark/tlog/log_disk.h"

namespace daymark::installation {

namespace {

constexpr Millis poll_interval{100};
constexpr unsigned polls_per_maintenance = 50;
constexpr unsigned polls_for_licences = 150;
constexpr unsigned polls_for_shutdown = 400;
constexpr Millis service_stop_timeout = seconds(5);

/// The first licences take a few seconds. Returns 0 if they don't arrive.
UnixMillis wait_for_licences(const Directory& directory, const Context& context,
                             const RunHooks& hooks) {
  if (!is_enforcing(directory)) return {};
  UnixMillis from{};
  for (unsigned i = 0; i < polls_for_licences && from.value == 0; ++i) {
    if (hooks.pause(poll_interval)) break;
    from = limited_from(context);
  }
  return from;
}

/// In an earlier release, `daymark up --parties` created such charters.
bool fails_charter_check(const Context& context) {
  if (context.trial) return false;
  const auto encoded =
      authority::AuthorityClient(context.authority, {{}, {{}, context.tls_pin}}).charter();
  if (!encoded) return false;
  const Result<order::Charter> charter = order::parse_charter(*encoded);
  return charter && !order::check_charter(*charter).empty();
}

Outcome<void> supervise(const Directory& directory, const Context& context,
                        supervisor::Supervisor& services, const RunHooks& hooks) {
  DAYMARK_CHECK(hooks.on_started(
      {context, wait_for_licences(directory, context, hooks), fails_charter_check(context)}));
  SystemClock real;
  for (unsigned i = 0; !hooks.pause(poll_interval); ++i) {
    services.look(real.tick());
    if (i % polls_per_maintenance != 0) continue;
    rotate_logs(directory);
    const Outcome<void> done = hooks.maintain(context);
    if (!done) write_log(LogLevel::warning, "up", describe(done.error()));
  }
  return {};
}

}  // namespace

Outcome<void> run_until_stopped(const Directory& directory, const Settings& settings,
                                PartOptions options, const RunHooks& hooks) {
  DAYMARK_CHECK(upgrade_rules(directory));
  DAYMARK_CHECK(write_text(directory.process(), fmt::format("{}\n", ::getpid())));
  options.licenses = is_enforcing(directory);
  supervisor::Supervisor services(supervisor::start_process, [](const std::string& line) {
    write_log(LogLevel::warning, "up", line);
  });
  const Outcome<Context> context = start(directory, settings, std::move(options),
                                         {&services, hooks.clock, hooks.random, hooks.pause});
  Outcome<void> result =
      context ? supervise(directory, *context, services, hooks) : std::unexpected(context.error());
  services.end(service_stop_timeout, [](Millis span) {
    std::this_thread::sleep_for(std::chrono::milliseconds(span.value));
  });
  return result;
}

Outcome<bool> stop_installation(const Directory& directory,
                                const std::function<void(Millis)>& sleep) {
  if (tlog::FolderLock::take(directory.root())) return false;
  DAYMARK_TRY(const std::string text, read_text(directory.process(), 32));
  int pid = 0;
  std::from_chars(text.data(), text.data() + text.size(), pid);
  if (pid <= 1 || ::kill(pid, SIGTERM) != 0) {
    return refuse(errc::file_not_read, directory.process(), net::os_error_text());
  }
  for (unsigned i = 0; i < polls_for_shutdown; ++i) {
    sleep(poll_interval);
    if (tlog::FolderLock::take(directory.root())) return true;
  }
  return refuse(errc::installation_slow, directory.root());
}

}  // namespace daymark::installation
