// daymark pod: manages allocations, which count each job's GPUs against the cluster limit.
#include <algorithm>
#include <array>

#include "common/arguments.h"
#include "common/commands.h"
#include "gate/ask.h"
#include "pod/chips.h"
#include "pod/setting.h"
#include "pod/subcommands.h"
#include <fmt/format.h>

#include "daymark/cluster/errors.h"
#include "daymark/gate/cluster/host_allocation.h"
#include "daymark/gate/levels.h"

namespace daymark::cli {

namespace {

struct PodOptions {
  cluster::AllocationRequest wish;
  std::optional<std::uint32_t> here;
  std::string life = "24h";
};

nlohmann::ordered_json place_json(const std::string& job, const cluster::Allocation& place) {
  return {{"verdict", "open"},
          {"job", job},
          {"pod", to_hex(place.job.view())},
          {"chips", place.chips},
          {"together", place.sum},
          {"until", to_rfc3339(place.until)},
          {"level", "L1"}};
}

/// What the chips and the sum say is a verdict; that nobody could be asked is none.
bool is_verdict(Errc code) {
  constexpr std::array register_says{errc::pod_sum, errc::pod_other_size, errc::pod_full,
                                     errc::pod_quota};
  return entry_of(code).name.starts_with("gov_") ||
         std::ranges::find(register_says, code) != register_says.end();
}

Outcome<Exit> refuse_pod(const Failure& why, const Session& session) {
  if (!is_verdict(why.error.code)) return std::unexpected(why);
  session.print({{"verdict", "refused"},
                 {"reason", error_json(why.error.code, session.language())},
                 {"detail", why.detail},
                 {"level", "L1"}},
                fmt::format("refused: {} {}", describe(why, session.language()),
                            gate::level_note(gate::GateKind::pod)));
  return Exit::negative;
}

Outcome<void> check_job(const std::string& job) {
  if (cluster::is_job_name(job)) return {};
  return refuse(errc::usage_wrong, "--job",
                "A job name must be 1 to 200 bytes long and contain no control characters, for "
                "example slurm:12.");
}

/// PROTOCOL §12.5: a quota service that does not respond has not refused the job.
Outcome<Exit> open_without_register(const gate::JobRequest& question, const Failure& silence,
                                    const Session& session) {
  DAYMARK_TRY(const std::optional<PodSetting> named, read_pod_setting());
  if (!named) return std::unexpected(silence);
  DAYMARK_TRY(const gate::JobCheck ask, home_ask(session));
  if (const Outcome<void> asked = ask(question); !asked) return refuse_pod(asked.error(), session);
  session.print(
      {{"verdict", "permitted"}, {"job", question.job}, {"chips", question.chips}, {"level", "L1"}},
      fmt::format(
          "{} may start without an allocation, because the cluster quota service is not "
          "responding. For the length of the notice period, this host checks only its own GPUs.",
          question.job));
  return Exit::success;
}

Outcome<Exit> open_pod(PodOptions options, const Session& session) {
  DAYMARK_CHECK(check_job(options.wish.job));
  DAYMARK_TRY(options.wish.life, duration_argument("--for", options.life));
  DAYMARK_TRY(const cluster::QuotaClient pods, home_pods());
  DAYMARK_TRY(const HostChips chips, HostChips::open());
  const auto there = static_cast<std::uint32_t>(chips.list().size());
  const std::uint32_t here = options.here.value_or(std::min(there, options.wish.chips));
  const auto opened = cluster::open_with_chips(pods, options.wish, here, chips.list());
  if (!opened && opened.error().error.code == errc::pod_silent) {
    const gate::JobRequest question{.job = options.wish.job,
                                    .chips = options.wish.chips,
                                    .chips_here = here,
                                    .may_share = true};
    return open_without_register(question, opened.error(), session);
  }
  if (!opened) return refuse_pod(opened.error(), session);
  home_outage(*session.clock()).end();
  const cluster::Allocation& place = opened->place;
  auto json = place_json(options.wish.job, place);
  json["signed_by"] = opened->signers;
  session.print(json, fmt::format("{} has an allocation of {} GPUs until {}; {} GPUs are now in "
                                  "use in total, and {} on this machine signed for the allocation",
                                  options.wish.job, place.chips, to_rfc3339(place.until), place.sum,
                                  opened->signers));
  return Exit::success;
}

Outcome<Exit> renew_pod(const std::string& job, const std::string& life, const Session& session) {
  DAYMARK_TRY(const Millis span, duration_argument("--for", life));
  DAYMARK_TRY(const cluster::QuotaClient pods, home_pods());
  DAYMARK_TRY(const cluster::Allocation place, pods.renew(job, span));
  session.print(place_json(job, place),
                fmt::format("{} keeps its allocation until {}", job, to_rfc3339(place.until)));
  return Exit::success;
}

Outcome<Exit> close_pod(const std::string& job, const Session& session) {
  DAYMARK_TRY(const cluster::QuotaClient pods, home_pods());
  const Outcome<void> closed = pods.close(job);
  // Every host of a job may close it, even after another host with the same credential has.
  const bool is_closed = closed || closed.error().error.code == errc::pod_unknown;
  if (!is_closed) return std::unexpected(closed.error());
  session.print({{"verdict", "closed"}, {"job", job}},
                job + " no longer has an allocation on this host");
  return Exit::success;
}

nlohmann::ordered_json view_json(const cluster::AllocationSummary& pod) {
  return {{"job", pod.job},
          {"pod", to_hex(pod.id.view())},
          {"chips", pod.chips},
          {"signed_by", pod.signers},
          {"opened", to_rfc3339(pod.opened)},
          {"until", to_rfc3339(pod.until)},
          {"opened_by", pod.counted ? "its ranks" : "request"}};
}

Outcome<Exit> list_pods(const std::string& only, const Session& session) {
  DAYMARK_TRY(const cluster::QuotaClient pods, home_pods());
  DAYMARK_TRY(std::vector<cluster::AllocationSummary> list, pods.list());
  if (!only.empty()) {
    std::erase_if(list, [&](const cluster::AllocationSummary& pod) { return pod.job != only; });
    if (list.empty()) return refuse(errc::pod_unknown, only);
  }
  nlohmann::ordered_json items = nlohmann::ordered_json::array();
  std::string text;
  std::uint64_t sum = 0;
  for (const cluster::AllocationSummary& pod : list) {
    items.push_back(view_json(pod));
    sum += pod.chips;
    text += fmt::format("{:>8}  {}  until {}{}\n", pod.chips, pod.job, to_rfc3339(pod.until),
                        pod.counted ? ", counted from its ranks" : "");
  }
  if (!only.empty()) {
    text.pop_back();
    session.print(items.front(), text);
    return Exit::success;
  }
  session.print({{"chips", sum}, {"pods", std::move(items)}},
                fmt::format("{}{:>8}  GPUs in use", text, sum));
  return Exit::success;
}

void add_open(CLI::App& family, Session& session) {
  auto options = std::make_shared<PodOptions>();
  CLI::App* command = family.add_subcommand(
      "open", "Request an allocation of GPUs for a job, counted together with all other jobs");
  command
      ->add_option("--job", options->wish.job,
                   "The scheduler's name for the job, for example slurm:12")
      ->required();
  command
      ->add_option("--chips", options->wish.chips,
                   "Number of GPUs that the job uses across all hosts")
      ->required()
      ->check(CLI::Range(1U, cluster::chips_max));
  command->add_option("--here", options->here,
                      "Number of the job's GPUs on this machine, which sign the request (default: "
                      "all of them, up to --chips)");
  command->add_option("--for", options->life, "How long the allocation lasts unless it is renewed")
      ->capture_default_str();
  command->footer(
      "Example: daymark pod open --job slurm:12 --chips 16 --here 8\nEvery host of a job can run "
      "the same command, and they share one allocation.\n"
      "Exits with status 0 if the job may start, or 1 if it was refused.");
  session.on_run(*command, [options, &session] { return open_pod(*options, session); });
}

void add_renew_and_close(CLI::App& family, Session& session) {
  auto job = std::make_shared<std::string>();
  auto life = std::make_shared<std::string>("24h");
  CLI::App* renew = family.add_subcommand("renew", "Extend a job's allocation");
  renew->add_option("--job", *job, "Job name that was given to `daymark pod open`")->required();
  renew->add_option("--for", *life, "New duration of the allocation, counted from now")
      ->capture_default_str();
  renew->footer("Example: daymark pod renew --job slurm:12 --for 2d");
  session.on_run(*renew, [job, life, &session] { return renew_pod(*job, *life, session); });
  CLI::App* close =
      family.add_subcommand("close", "Release a job's allocation, or this host's share of it");
  close->add_option("--job", *job, "Job name that was given to `daymark pod open`")->required();
  close->footer("Example: daymark pod close --job slurm:12");
  session.on_run(*close, [job, &session] { return close_pod(*job, session); });
}

void add_lists(CLI::App& family, Session& session) {
  CLI::App* list =
      family.add_subcommand("list", "List the allocations and the total number of GPUs in use");
  list->footer("Example: daymark pod list");
  session.on_run(*list, [&session] { return list_pods("", session); });
  auto job = std::make_shared<std::string>();
  CLI::App* show = family.add_subcommand("show", "Show one job's allocation");
  show->add_option("--job", *job, "Job name that was given to `daymark pod open`")->required();
  show->footer("Example: daymark pod show --job slurm:12");
  session.on_run(*show, [job, &session] { return list_pods(*job, session); });
}

}  // namespace

void add_pod(CLI::App& app, Session& session) {
  CLI::App* family = app.add_subcommand(
      "pod", "Manage GPU allocations, which enforce the cluster limit across all jobs");
  family->require_subcommand(1);
  add_open(*family, session);
  add_renew_and_close(*family, session);
  add_lists(*family, session);
  add_pod_serve(*family, session);
  add_pod_ranks(*family, session);
  add_pod_log(*family, session);
}

}  // namespace daymark::cli
