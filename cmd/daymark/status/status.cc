// daymark status: shows the GPUs of this machine or of the fleet, and the problems that affect
// them.
#include <algorithm>
#include <map>

#include "common/authority_access.h"
#include "common/chip_peak.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/localised.h"
#include "gpu/table.h"
#include "status/gpu_view.h"
#include "status/phrases.h"
#include "status/text.h"
#include <fmt/format.h>

#include "daymark/agent/metering/metering_state.h"
#include "daymark/agent/words.h"
#include "daymark/base/text.h"
#include "daymark/node/gpu_status.h"
#include "daymark/node/health/diagnosis.h"

namespace daymark::cli {

namespace {

using Json = nlohmann::ordered_json;

struct StatusOptions {
  std::string chip;
  std::string socket;
  AuthorityAccess authority;
  TpmTrust tpm;
  bool check = false;
};

/// The GPU's entry in the installation's settings, or null.
const installation::GovernedChip* entry_of_gpu(const health::Facts& facts,
                                               const health::GpuFacts& gpu) {
  if (!facts.settings) return nullptr;
  const auto& chips = facts.settings->chips;
  const auto found = std::ranges::find(chips, gpu.chip.name, &installation::GovernedChip::name);
  return found == chips.end() ? nullptr : &*found;
}

/// The table row of one GPU of the local installation. `entry` may be null.
ChipLine home_line(const health::GpuFacts& gpu, const installation::GovernedChip* entry,
                   Language language) {
  if (!gpu.state) {
    ChipLine line;
    line.name = gpu.chip.name;
    line.chip = gpu.chip.id;
    line.state = state_label("unreachable", language);
    line.rule = describe(localised_failure(language, gpu.state.error()), language);
    return line;
  }
  ChipLine line = line_of(gpu.chip.name, *gpu.state, language);
  if (is_pending(*gpu.state)) {
    line.state = state_label("pending", language);
    line.rule = in_language(health::pending_text(gpu), language);
  }
  if (is_denied(*gpu.state)) {
    const std::string denial = in_language(health::denial_text(*gpu.state), language);
    const bool is_suspended = gpu.state->status.status.standing == governor::Standing::suspended;
    line.rule = is_suspended ? line.rule + " " + denial : denial;
  }
  if (gpu.state->absent) {
    line.state += status_phrase::absent_suffix.format(language);
    line.rule = absent_gpu_text(language);
  } else if (entry != nullptr && !entry->part_of.empty()) {
    line.state += status_phrase::part_of_suffix.format(language, sanitise(entry->part_of));
  } else if (!gpu.state->metering) {
    line.state += status_phrase::not_metered_suffix.format(language);
  }
  return line;
}

/// Says why GPUs are not being metered, unless one of the problems does. GPUs with the same reason
/// share a line.
std::string metering_notes(const health::Facts& facts, Language language) {
  std::map<std::string, std::string> names_by_reason;
  for (const health::GpuFacts& gpu : facts.gpus) {
    const std::string why = gpu.state ? not_metered_text(*gpu.state, language) : "";
    const auto is_same = [&](const agent::Problem& problem) {
      return problem.failure.error == gpu.state->metering.error().error;
    };
    if (why.empty() || std::ranges::any_of(gpu.state->problems, is_same)) continue;
    std::string& names = names_by_reason[why];
    names += (names.empty() ? "" : ", ") + sanitise(gpu.chip.name);
  }
  std::string out;
  for (const auto& [why, names] : names_by_reason)
    out += status_phrase::metering_note.format(language, names, why);
  return out;
}

/// The warnings about unknown models and about peaks that the operator supplied.
std::string peak_notes(const health::Facts& facts, const GpuPeaks& peaks, Language language) {
  const std::string notices = facts.settings ? peaks.notices(facts.settings->chips, language) : "";
  return notices.empty() ? "" : "\n" + notices;
}

std::string home_text(const health::Facts& facts, std::span<const health::Problem> problems,
                      const std::string& notes, Language language) {
  if (facts.settings && !facts.is_running) {
    // The first problem is the stopped service, which this sentence reports.
    return status_phrase::not_running.format(language, facts.directory) + "\n" +
           problems_text(problems.subspan(1), language);
  }
  std::vector<ChipLine> lines;
  lines.reserve(facts.gpus.size());
  for (const health::GpuFacts& gpu : facts.gpus)
    lines.push_back(home_line(gpu, entry_of_gpu(facts, gpu), language));
  const std::string table =
      lines.empty() ? status_phrase::no_gpus.format(language) : print_table(lines, language);
  std::string out = table + status_phrase::host_line.format(language, facts.host);
  if (lines.empty() && !facts.settings) out += status_phrase::fleet_list_hint.format(language);
  const auto is_waiting = [](const health::GpuFacts& gpu) {
    return gpu.state && is_pending(*gpu.state) && !gpu.is_declined;
  };
  if (std::ranges::any_of(facts.gpus, is_waiting))
    out += fmt::format("\n{}\n", in_language(health::replacement_advice(facts.host), language));
  return out + metering_notes(facts, language) + notes + problems_text(problems, language);
}

/// Shows every GPU of the local installation.
Outcome<Exit> show_home(const StatusOptions& options, const Session& session) {
  DAYMARK_TRY(const installation::Context home, required_home(session.language()));
  const std::unique_ptr<Clock> clock = session.clock();
  DAYMARK_TRY(const health::Facts facts,
              health::collect_facts(installation::Directory(home_folder()),
                                    health::system_probes(*clock), health::Depth::quick));
  const std::vector<health::Problem> problems = health::diagnose(facts);
  // The status is still useful if the catalogue or the saved options cannot be read.
  const Outcome<GpuPeaks> peaks = GpuPeaks::load(installation::Directory(facts.directory));
  const std::string notes = peaks ? peak_notes(facts, *peaks, session.language()) : "";
  Json chips = Json::array();
  bool is_healthy = (facts.is_running || !facts.settings) && facts.missed_gpus.empty();
  for (const health::GpuFacts& gpu : facts.gpus) {
    Json document{{"name", gpu.chip.name}};
    document.update(gpu_json(gpu));
    const installation::GovernedChip* const entry = entry_of_gpu(facts, gpu);
    if (entry != nullptr && peaks)
      document["peak"] = peak_json(peaks->of(*entry), Language::english);
    if (entry != nullptr && !entry->part_of.empty()) document["part_of"] = entry->part_of;
    chips.push_back(std::move(document));
    is_healthy = is_healthy && gpu.state && node::passes_health_check(*gpu.state);
  }
  session.print({{"authority", home.authority},
                 {"host", installation::host_name()},
                 {"running", facts.is_running},
                 {"chips", chips},
                 {"problems", problems_json(problems)}},
                home_text(facts, problems, notes, session.language()));
  return exit_of(is_healthy || !options.check);
}

/// The socket that --governor gives, or else that of the named GPU in the local installation.
Outcome<std::string> chosen_socket(const StatusOptions& options, Language language) {
  if (!options.socket.empty()) return options.socket;
  DAYMARK_TRY(const installation::Context home, required_home(language));
  DAYMARK_TRY(const installation::ContextChip chip, home_chip(home, options.chip, language));
  return chip.governor;
}

Outcome<Exit> show_fleet(const StatusOptions& options, const Session& session) {
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  return print_chips(client, session);
}

Outcome<Exit> show_status(const StatusOptions& options, const Session& session) {
  if (!options.authority.url.empty()) return show_fleet(options, session);
  if (options.socket.empty() && options.chip.empty()) return show_home(options, session);
  DAYMARK_TRY(const std::string socket, chosen_socket(options, session.language()));
  DAYMARK_TRY(const health::GpuFacts gpu, query_governor(socket, session));
  DAYMARK_TRY(const GpuView view, view_of(gpu, options.tpm, session));
  session.print(view.document, view.text);
  const bool is_healthy = agent::may_work(gpu.state->status.status.standing) &&
                          (gpu.state->absent || !agent::is_metering_fault(gpu.state->metering));
  return exit_of(is_healthy || !options.check);
}

}  // namespace

void define_status(CLI::App& command, Session& session) {
  auto options = std::make_shared<StatusOptions>();
  CLI::Option* socket = command.add_option("--governor", options->socket,
                                           "Show one GPU, given the path of its governor's socket");
  CLI::Option* url = add_authority_options(command, options->authority,
                                           "Show the whole fleet, given its authority's URL");
  socket->excludes(url);
  command
      .add_option("--gpu", options->chip,
                  "Show one GPU of this machine, given its name, serial number or chip ID")
      ->excludes(socket)
      ->excludes(url);
  command
      .add_flag("--check", options->check,
                "Exit with status 1 unless every GPU is observing, licensed or released, and no "
                "fault keeps it from being metered")
      ->excludes(url);
  add_tpm_trust(command, options->tpm)->needs(socket);
  command.footer("Example: daymark status");
  session.on_run(command, [options, &session] {
    return localised_outcome(session.language(), show_status(*options, session));
  });
}

}  // namespace daymark::cli
