#include "daymark/node/installation/lifecycle.h"

#include <algorithm>
#include <charconv>
#include <csignal>
#include <thread>

#include <fmt/format.h>
#include <unistd.h>

#include "daymark/agent/round.h"
#include "daymark/agent/transport.h"
#include "daymark/authority/access/grant_folder.h"
#include "daymark/authority/client/client.h"
#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/log.h"
#include "daymark/base/text.h"
#include "daymark/base/timer.h"
#include "daymark/net/clock_follower.h"
#include "daymark/net/descriptor.h"
#include "daymark/node/installation/certificate.h"
#include "daymark/node/installation/enforcement.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/gpus/gpu_update.h"
#include "daymark/node/installation/gpus/missed_gpus.h"
#include "daymark/node/installation/logs.h"
#include "daymark/node/installation/optional_services.h"
#include "daymark/node/installation/production/local_roles.h"
#include "daymark/node/installation/start.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"
#include "daymark/order/charter/check.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/tlog/log_disk.h"

namespace daymark::installation {

namespace {

constexpr Millis poll_interval{100};
constexpr Millis naming_interval = minutes(1);
constexpr unsigned polls_per_maintenance = 50;
constexpr unsigned polls_for_licences = 150;
constexpr unsigned polls_for_shutdown = 400;
constexpr unsigned polls_for_problems = 50;
constexpr unsigned polls_for_requests = 200;
constexpr unsigned polls_per_file_check = 10;

authority::Problem unknown_problems(const Failure& failure) {
  return {"problems_unknown",
          "The authority did not report its state: " + sanitise(describe(failure)),
          "Run `daymark doctor`."};
}

/// The services restart when any of this changes.
auto network_of(const Settings& settings) {
  return std::tuple(settings.authority(), settings.authority_pin(), settings.listen_endpoint(0),
                    settings.advertised,
                    settings.joined ? settings.verification : Verification::pin);
}

/// One run of the services, from their start until a stop, or a change of address or of the GPUs.
class Run {
 public:
  Run(const Directory& directory, const OpenedInstallation& opened, const PartOptions& options,
      const RunHooks& hooks)
      : directory_(directory),
        opened_(opened),
        settings_(opened.settings),
        survey_(opened.survey),
        options_(options),
        hooks_(hooks) {}

  /// Returns the new settings if they have changed, and nothing if it was told to stop.
  Outcome<std::optional<OpenedInstallation>> supervise() {
    const bool has_new_gpus = std::ranges::any_of(settings_.chips, [&](const GovernedChip& chip) {
      return read_saved_gpu(directory_, chip.name).state.empty();
    });
    warn(save_missed_gpus(directory_, settings_, survey_));
    DAYMARK_TRY(context_, start(directory_, settings_, options_,
                                {&services_, hooks_.clock, hooks_.random, hooks_.pause}));
    if (has_new_gpus) wait_for_enrolment_requests();
    DAYMARK_TRY(const Started started, describe_start());
    DAYMARK_CHECK(hooks_.on_started(started));
    SystemClock real;
    GpuWatcher watcher(hooks_.survey, real.tick());
    for (unsigned i = 0; pause_between_passes(); ++i) {
      services_.look(real.tick());
      if (is_catching_up() || i % polls_per_maintenance == 0) maintain();
      if (!is_catching_up() && i % polls_per_file_check != 0) continue;
      context_errors_.tell(refresh_context());
      send_names(real.tick());
      const Outcome<Settings> saved = read_settings(directory_);
      if (!saved) continue;
      if (network_of(*saved) != network_of(settings_)) return OpenedInstallation{*saved, survey_};
      if (auto next = look_for_gpus(watcher, *saved, real.tick())) return next;
    }
    return std::nullopt;
  }

  void stop() {
    services_.end(service_stop_timeout, [](Millis span) {
      std::this_thread::sleep_for(std::chrono::milliseconds(span.value));
    });
  }

 private:
  [[nodiscard]] bool is_catching_up() const {
    return hooks_.pacer != nullptr && hooks_.pacer->is_pass_requested();
  }

  /// Returns false once the installation should stop.
  [[nodiscard]] bool pause_between_passes() const {
    const bool awaits_services =
        is_catching_up() && (!services_.down().empty() ||
                             !net::are_children_following(options_.clock_file, services_.names()));
    if (hooks_.pacer == nullptr || awaits_services) return !hooks_.pause(poll_interval);
    return hooks_.pacer->pause(poll_interval, hooks_.stop);
  }

  [[nodiscard]] authority::AuthorityClient client() const { return client(context_.credential); }

  [[nodiscard]] authority::AuthorityClient client(const std::string& credential_file) const {
    const std::string credential = authority::read_credential(credential_file).value_or("");
    return authority::AuthorityClient(context_.authority, {credential, trust_of(context_)});
  }

  /// Returns the new settings, which it has saved, if a survey changes the list of GPUs.
  std::optional<OpenedInstallation> look_for_gpus(GpuWatcher& watcher, const Settings& saved,
                                                  TickMillis now) {
    // Another card may have taken the place of an absent one.
    const auto is_absent = [&](const GovernedChip& chip) {
      const SavedGpu gpu = read_saved_gpu(directory_, chip.name);
      return gpu.absent && gpu.state != "released";
    };
    if (!hooks_.survey) return std::nullopt;
    if (!awaits_gpus(saved, survey_) && std::ranges::none_of(saved.chips, is_absent))
      return std::nullopt;
    std::optional<GpuSurvey> found = watcher.poll(now);
    if (!found) return std::nullopt;
    OpenedInstallation next{saved, *std::move(found)};
    update_gpus(directory_, next.settings, next.survey);
    if (next.settings.chips == saved.chips) {
      log_new_problems(next.survey);
      survey_ = std::move(next.survey);
      warn(save_missed_gpus(directory_, saved, survey_));
      return std::nullopt;
    }
    next.has_adopted = next.settings.former_chips.size() != saved.former_chips.size();
    const Outcome<void> written = write_text(directory_.settings(), print_settings(next.settings));
    warn(written);
    return written ? std::optional(std::move(next)) : std::nullopt;
  }

  void log_new_problems(const GpuSurvey& found) const {
    for (const Failure& why : found.problems) {
      const auto is_same = [&](const Failure& known) {
        return known.error.code == why.error.code && known.subject == why.subject;
      };
      if (std::ranges::none_of(survey_.problems, is_same)) {
        write_log(LogLevel::warning, "up", describe(why));
      }
    }
  }

  Outcome<Started> describe_start() {
    Started out;
    out.survey = survey_;
    out.has_adopted = opened_.has_adopted;
    out.settings = settings_;
    out.services = services_.names();
    Outcome<std::vector<Byte>> encoded = client().charter();
    const std::string why = encoded ? "" : " " + sanitise(describe(encoded.error()));
    const bool is_reachable = encoded && order::parse_charter(*encoded);
    out.is_authority_reachable = is_reachable;
    DAYMARK_TRY(out.charter, is_reachable ? std::move(encoded) : read_current_charter(directory_));
    DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(out.charter), "charter"));
    // In an earlier release, `daymark up --parties` created such charters.
    out.fails_charter_check = !charter.trial && !order::check_charter(charter).empty();
    if (is_reachable) {
      send_names(SystemClock().tick());
      if (settings_.joined && order::is_metering_only(charter)) wait_for_admission();
      out.problems = wait_for_problems();
    } else {
      out.problems.push_back({"authority_unreachable",
                              "The authority at " + context_.authority + " does not respond." + why,
                              "If it has moved, run `daymark fleet address URL` on this machine."});
    }
    const bool signs = std::ranges::find(out.services, "signer") != out.services.end();
    if (options_.licenses) out.limited_from = wait_for_licences(signs && out.problems.empty());
    context_errors_.tell(refresh_context());
    out.context = context_;
    note_absent_gpus(out);
    return out;
  }

  /// Each GPU asks for its enrolment separately. If the start were reported before all have asked,
  /// a `daymark fleet admit --all` that follows it would admit only some of them. The authority
  /// stores a GPU's name only after its request, so the names show when all requests have arrived.
  void wait_for_enrolment_requests() const {
    const authority::AuthorityClient server = client(directory_.credential("agent"));
    for (unsigned i = 0; i < polls_for_requests; ++i) {
      const Outcome<bool> are_known = report_names(server, context_.chips);
      if (are_known.value_or(true) || hooks_.pause(poll_interval)) return;
    }
  }

  /// This uses the survey, because the agents may not have saved their state since the start.
  void note_absent_gpus(Started& out) const {
    for (const std::string& name : absent_gpus(directory_, settings_, survey_)) {
      if (read_saved_gpu(directory_, name).state != "released") {
        out.absent_gpus.push_back(name);
        continue;
      }
      const auto found = std::ranges::find(out.context.chips, name, &ContextChip::name);
      if (found != out.context.chips.end()) out.context.chips.erase(found);
    }
  }

  /// An authority that has just started needs a moment to query its witnesses and mirrors.
  [[nodiscard]] std::vector<authority::Problem> wait_for_problems() const {
    for (unsigned i = 0;; ++i) {
      const Outcome<authority::ProblemReport> report = authority::fetch_problems(client());
      if (!report) return {unknown_problems(report.error())};
      if (report->peers_checked || i == polls_for_problems || hooks_.pause(poll_interval)) {
        return report->problems;
      }
    }
  }

  /// The first licences take a few seconds. Returns 0 if a GPU that should have one has none.
  [[nodiscard]] UnixMillis wait_for_licences(bool are_expected) const {
    for (unsigned i = 0;; ++i) {
      Context licensed = context_;
      std::erase_if(licensed.chips, [&](const ContextChip& chip) {
        const SavedGpu saved = read_saved_gpu(directory_, chip.name);
        return chip.pending || saved.absent || saved.state == "released";
      });
      const UnixMillis from = limited_from(licensed);
      const bool waits = are_expected && from.value == 0 && !licensed.chips.empty();
      if (!waits || i == polls_for_licences || hooks_.pause(poll_interval)) return from;
    }
  }

  /// Tells the authority the names of this host and its GPUs. It accepts a pending GPU's name only
  /// after the GPU has applied, so this is repeated, and again when a GPU is enrolled. An
  /// authority that was restored may have lost the names, so they are repeated while a GPU is
  /// pending. The host service repeats those of enrolled GPUs after an outage.
  void send_names(TickMillis now) {
    const auto pending = std::ranges::count_if(context_.chips, [&](const ContextChip& chip) {
      return read_saved_gpu(directory_, chip.name).state == "unprovisioned";
    });
    const std::pair gpus{context_.chips.size(), static_cast<std::size_t>(pending)};
    const bool is_due =
        gpus != named_gpus_ ||
        (pending > 0 && has_elapsed(naming_interval, named_at_, hooks_.clock->now()));
    if (context_.chips.empty() || !is_due || now < next_naming_) return;
    const Outcome<bool> done = report_names(client(directory_.credential("agent")), context_.chips);
    if (done.value_or(false)) {
      named_gpus_ = gpus;
      named_at_ = hooks_.clock->now();
    } else {
      next_naming_ = now + (done ? seconds(1) : seconds(30));
    }
  }

  static void warn(const Outcome<void>& done) {
    if (!done) write_log(LogLevel::warning, "up", describe(done.error()));
  }

  void maintain() {
    rotate_logs(directory_);
    certificate_errors_.tell(renew_certificate());
    warn(follow_charter());
    maintenance_errors_.tell(hooks_.maintain(context_));
  }

  /// A new key changes the pin in the settings, and thereby restarts the services.
  [[nodiscard]] Outcome<void> renew_certificate() const {
    if (settings_.tls_pin.empty()) return {};
    DAYMARK_TRY(Settings saved, read_settings(directory_));
    const std::string pin = saved.tls_pin;
    DAYMARK_CHECK(refresh_certificate(directory_, saved, hooks_.clock->now()));
    return saved.tls_pin == pin ? Outcome<void>{}
                                : write_text(directory_.settings(), print_settings(saved));
  }

  /// A fleet that only meters admits GPUs by itself, within seconds of their requests.
  void wait_for_admission() {
    for (unsigned i = 0; i < polls_for_requests; ++i) {
      for (ContextChip& chip : context_.chips) {
        const std::string state = read_saved_gpu(directory_, chip.name).state;
        chip.pending = chip.pending && (state.empty() || state == "unprovisioned");
      }
      if (std::ranges::none_of(context_.chips, &ContextChip::pending) ||
          hooks_.pause(poll_interval))
        return;
    }
  }

  /// A joined host asks its own governors, which accept only amendments that they have verified.
  [[nodiscard]] Outcome<std::vector<Byte>> fetch_charter() const {
    if (!settings_.joined) return client().charter();
    for (const ContextChip& chip : context_.chips) {
      if (read_saved_gpu(directory_, chip.name).state == "released") continue;
      auto held = governor::Client(agent::socket_transport(chip.governor)).charter();
      if (held) return held;
    }
    return refuse(errc::installation_none, directory_.root());
  }

  /// The supervisor already logs a service that is down, so a failed query is not an error.
  Outcome<void> follow_charter() {
    const Outcome<std::vector<Byte>> encoded = fetch_charter();
    if (!encoded) return {};
    DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(*encoded), "charter"));
    context_.trial = charter.trial;
    if (settings_.joined) return {};
    DAYMARK_CHECK(save_current_charter(directory_, *encoded));
    return adjust_services(directory_, settings_, options_, charter, services_);
  }

  /// Removes the GPUs that were retired, and lists those again that were put back.
  Outcome<void> refresh_context() {
    std::vector<ContextChip> listed;
    for (const GovernedChip& chip : settings_.chips) {
      if (is_retired(directory_, chip.name)) continue;
      const auto known = std::ranges::find(context_.chips, chip.name, &ContextChip::name);
      listed.push_back(known != context_.chips.end() ? *known
                                                     : saved_context_chip(directory_, chip));
    }
    context_.chips = std::move(listed);
    const std::string text = print_context(context_);
    if (read_text(directory_.context()).value_or("") == text) return {};
    return write_text(directory_.context(), text);
  }

  const Directory& directory_;
  const OpenedInstallation& opened_;
  const Settings& settings_;
  GpuSurvey survey_;  ///< The latest.
  const PartOptions& options_;
  const RunHooks& hooks_;
  Context context_;
  std::pair<std::size_t, std::size_t> named_gpus_;  ///< How many there were, and how many pending.
  UnixMillis named_at_;
  TickMillis next_naming_;
  agent::Teller context_errors_{"up"};
  agent::Teller certificate_errors_{"up"};
  agent::Teller maintenance_errors_{"up"};
  supervisor::Supervisor services_{supervisor::start_process, [](const std::string& line) {
                                     write_log(LogLevel::warning, "up", line);
                                   }};
};

}  // namespace

Outcome<void> run_until_stopped(const Directory& directory, OpenedInstallation opened,
                                PartOptions options, const RunHooks& hooks) {
  DAYMARK_CHECK(upgrade_rules(directory));
  DAYMARK_CHECK(write_text(directory.process(), fmt::format("{}\n", ::getpid())));
  options.licenses = is_enforcing(directory);
  DAYMARK_TRY(options.log_vkey, read_log_vkey(directory));
  std::optional<OpenedInstallation> current = std::move(opened);
  while (current) {
    Run run(directory, *current, options, hooks);
    Outcome<std::optional<OpenedInstallation>> next = run.supervise();
    run.stop();
    DAYMARK_TRY(current, std::move(next));
  }
  return {};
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
