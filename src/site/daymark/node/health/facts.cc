#include "daymark/node/health/facts.h"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <future>
#include <memory>
#include <sstream>

#include "daymark/agent/last_state.h"
#include "daymark/authority/access/grant_folder.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/net/errors.h"
#include "daymark/node/gpu_status.h"
#include "daymark/node/health/facts_internal.h"
#include "daymark/node/health/phrases_internal.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/gpus/missed_gpus.h"
#include "daymark/node/installation/host_options.h"
#include "daymark/node/installation/logs.h"
#include "daymark/node/installation/production/local_roles.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"
#include "daymark/node/opening_report.h"

namespace daymark::health {

namespace {

using installation::Directory;

/// The arguments of the `daymark up` that runs this installation, or nothing. Testing the
/// directory's lock instead would make an `up` fail that starts at the same moment.
std::string arguments_of_up(const Directory& directory, const Probes& probes) {
  using namespace std::string_view_literals;
  const std::string text = read_text(directory.process(), 32).value_or("");
  int pid = 0;
  std::from_chars(text.data(), text.data() + text.size(), pid);
  const std::string arguments = pid > 0 ? probes.command_line(pid) : "";
  return arguments.contains("\0up\0"sv) ? arguments : "";
}

bool has_listener(const GpuFacts& gpu) {
  return gpu.state || gpu.state.error().error.code != errc::net_unreachable;
}

/// All governors share one socket, so after one timeout the others are not waited for.
std::vector<GpuFacts> query_gpus(const Directory& directory, const installation::Context& context,
                                 const Probes& probes) {
  std::vector<GpuFacts> out;
  for (const installation::ContextChip& chip : context.chips) {
    const bool hangs = !out.empty() && !out.back().state &&
                       out.back().state.error().error.code == errc::net_timeout;
    out.push_back(hangs ? GpuFacts{chip, refuse(errc::net_timeout, chip.governor), {}}
                        : gpu_facts(directory, chip, probes));
  }
  return out;
}

std::string last_log_line(const std::string& file) {
  constexpr std::size_t line_max = 500;
  const std::string text = read_text(file, 2 * installation::log_size_max).value_or("");
  const std::string_view lines = trim_right(text);
  return sanitise(utf8_prefix(lines.substr(lines.rfind('\n') + 1), line_max));
}

AuthorityFacts query_own_authority(const Facts& facts, const AuthorityAddress& address,
                                   const Probes& probes) {
  AuthorityFacts out = query_authority(address.url, address.access, probes, facts.depth);
  if (!out.reached && facts.is_first_machine())
    out.last_log_line = last_log_line(Directory(facts.directory).log("authority"));
  return out;
}

std::optional<std::uint16_t> blocked_port(const installation::Settings& settings,
                                          const Probes& probes) {
  if (settings.joined && settings.joined->duty == installation::NodeRole::host) return {};
  const std::optional<std::uint16_t> used = probes.used_port(settings.address, settings.port);
  const bool is_beyond =
      settings.joined && used >= settings.port + settings.joined_services().size();
  return is_beyond ? std::nullopt : used;
}

bool are_all_released(const Directory& directory, const installation::Settings& settings) {
  return !settings.chips.empty() && std::ranges::all_of(settings.chips, [&](const auto& chip) {
    return installation::read_saved_gpu(directory, chip.name).state == "released";
  });
}

void inspect_hardware(Facts& facts, bool uses_exporter, const Probes& probes) {
  const installation::Settings& settings = *facts.settings;
  if (settings.joined && settings.joined->duty != installation::NodeRole::host) return;
  for (const installation::GovernedChip& chip : settings.chips) {
    if (chip.is_simulated() || installation::is_retired(Directory(facts.directory), chip.name))
      continue;
    facts.has_real_gpus = true;
    if (probes.peak_of && chip.part_of.empty()) facts.peaks.push_back(probes.peak_of(chip));
  }
  const bool uses_libraries = !uses_exporter && (facts.has_real_gpus || settings.chips.empty());
  if (uses_libraries && probes.drivers) facts.drivers = probes.drivers();
  // The service runs these checks for its metrics, and need not read the bus once it has GPUs.
  const bool needs_bus = !facts.has_real_gpus || !facts.drivers.empty();
  if (needs_bus && probes.pci_bus) facts.pci_bus = probes.pci_bus();
  if (!facts.drivers.empty() && probes.device_files) facts.device_files = probes.device_files();
}

/// The local checks that are too slow for `daymark status`, or of no use to it.
void inspect_machine(Facts& facts, const std::string& up_arguments, const Probes& probes) {
  const installation::Settings& settings = *facts.settings;
  if (!facts.is_running) facts.used_port = blocked_port(settings, probes);
  const auto saved = installation::with_saved_options(Directory(facts.directory), {});
  const bool remembers_exporter = saved && !saved->exporter.empty();
  inspect_hardware(facts, remembers_exporter || up_arguments.contains("--from-exporter"), probes);
  for (const GpuFacts& gpu : facts.gpus) {
    const auto last = agent::read_last_state(Directory(facts.directory).state(gpu.chip.name));
    if (last) facts.signed_time = std::max(facts.signed_time, last->signed_time);
  }
}

/// Without the authority, this machine's own copies of the charter and of the beacons' addresses
/// are used.
void use_local_copies(Facts& facts, const Probes& probes) {
  const Directory directory(facts.directory);
  Outcome<std::vector<Byte>> charter = refuse(errc::installation_none, facts.directory);
  if (facts.is_first_machine()) charter = installation::read_current_charter(directory);
  for (const GpuFacts& gpu : facts.gpus) {
    if (!charter && gpu.state)
      charter = governor::Client(probes.governor(gpu.chip.governor)).charter();
    if (facts.authority.helpers.empty())
      facts.authority.helpers = read_text(directory.chip(gpu.chip.name) + "/beacons").value_or("");
  }
  facts.authority.charter = charter.value_or(std::vector<Byte>());
}

/// The watcher writes a line for each destination whose last delivery failed.
std::vector<std::string> read_watcher_failures(const Directory& directory) {
  std::istringstream lines(read_text(directory.watch() + "/failures", 65'536).value_or(""));
  std::vector<std::string> out;
  for (std::string line; std::getline(lines, line);)
    out.push_back(line);
  return out;
}

void inspect_charter(Facts& facts, const Probes& probes) {
  if (facts.authority.charter.empty()) use_local_copies(facts, probes);
  auto charter = std::make_unique<order::Charter>();
  if (!order::parse_charter_into(facts.authority.charter, *charter)) charter.reset();
  if (charter) facts.is_trial = charter->trial;
  if (charter) facts.expiries = authority::list_expiries(facts.authority.report, *charter);
  facts.keys = inspect_keys(facts, charter.get());
  if (facts.depth == Depth::quick || !facts.settings) return;
  facts.peers = query_peers(facts, charter.get(), probes);
}

}  // namespace

Translated translate(const Failure& failure) {
  return {sanitise(describe(failure, Language::english)),
          sanitise(describe(failure, Language::simplified_chinese)),
          sanitise(describe(failure, Language::traditional_chinese))};
}

Translated verbatim(std::string_view text) {
  const std::string safe = sanitise(text);
  return {safe, safe, safe};
}

GpuFacts gpu_facts(const Directory& directory, const installation::ContextChip& chip,
                   const Probes& probes) {
  governor::Client client(probes.governor(chip.governor));
  GpuFacts out{chip, node::query_gpu(client), {}};
  if (!out.state) return out;
  node::add_agent_report(directory.state(chip.name), *out.state);
  if (out.state->status.status.standing != governor::Standing::unprovisioned) return out;
  const auto& problems = out.state->problems;
  const auto failed = std::ranges::find(problems, "enrolment", &agent::Problem::step);
  if (failed != problems.end()) {
    // The authority refuses a declined GPU with the general error for a role, and this detail.
    out.is_declined = failed->failure.detail.contains("has declined this GPU");
    out.pending_reason = phrase::enrolment_failed.format_all(translate(failed->failure));
    if (out.is_declined) out.pending_reason = phrase::declined;
    return out;
  }
  // The usual reason, that the parties must approve the GPU, has a translated default.
  const std::string why = installation::pending_reason(directory, chip.name);
  if (!why.empty() && !why.contains("parties' approval")) {
    out.pending_reason = verbatim(why);
  }
  return out;
}

AuthorityAddress authority_of(const installation::Context& context) {
  AuthorityAddress out;
  out.url = context.authority;
  out.access.bearer = authority::read_credential(context.credential).value_or("");
  out.access.trust = installation::trust_of(context);
  return out;
}

Outcome<Facts> collect_facts(const Directory& directory, const Probes& probes, Depth depth) {
  Facts out;
  out.directory = directory.root();
  out.host = installation::host_name();
  out.depth = depth;
  std::error_code none;
  if (std::filesystem::exists(directory.settings(), none)) {
    DAYMARK_TRY(out.settings, installation::read_settings(directory));
  }
  DAYMARK_TRY(const auto stored, installation::read_context(directory));
  if (!out.settings && !stored) return refuse(errc::installation_none, directory.root());
  const installation::Context context = stored.value_or(installation::Context{});
  out.is_trial = context.trial;
  AuthorityAddress address = authority_of(context);
  if (!context.key.empty() && probes.log_in) address.access.bearer = probes.log_in(context);
  if (out.settings) {
    // The address in the context is that of the last start.
    address.url = out.settings->authority();
    address.access.trust = installation::trust_of(directory, *out.settings);
    out.is_released = are_all_released(directory, *out.settings);
  }
  auto authority =
      std::async(std::launch::async, [&] { return query_own_authority(out, address, probes); });
  std::vector<GpuFacts> gpus = query_gpus(directory, context, probes);
  out.authority = authority.get();
  out.authority.uses_key = !context.key.empty();
  // A party's directory names no credential, because the party signs in with its key.
  if (!context.credential.empty() && address.access.bearer.empty())
    out.authority.rejects_credential = true;
  if (out.authority.reached) add_logged_denials(address, gpus, probes);
  out.gpus = std::move(gpus);
  const std::string up_arguments = arguments_of_up(directory, probes);
  out.is_running = !up_arguments.empty() || std::ranges::any_of(out.gpus, has_listener);
  if (out.is_running) out.missed_gpus = installation::read_missed_gpus(directory);
  out.free_bytes = probes.free_bytes(directory.root());
  if (depth == Depth::full && out.settings) inspect_machine(out, up_arguments, probes);
  inspect_charter(out, probes);
  out.gate = read_gate_facts(directory);
  out.watcher_failures = read_watcher_failures(directory);
  out.gate_opening = node::read_gate_opening(directory);
  out.now = probes.clock->now();
  return out;
}

}  // namespace daymark::health
