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
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/crypto/key_file.h"
#include "daymark/net/errors.h"
#include "daymark/node/gpu_status.h"
#include "daymark/node/health/phrases_internal.h"
#include "daymark/node/installation/enforcement.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/gpus/missed_gpus.h"
#include "daymark/node/installation/host_options.h"
#include "daymark/node/installation/logs.h"
#include "daymark/node/installation/production/local_roles.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"
#include "daymark/node/opening_report.h"
#include "daymark/order/charter.h"

namespace daymark::health {

namespace {

// Queries the authority, the witnesses, the mirrors and the beacons.

Outcome<std::string> fetch(const std::string& url, const net::HttpAccess& access,
                           const Probes& probes) {
  DAYMARK_TRY(net::HttpResponse response, probes.get(url, access));
  return net::body_of(std::move(response), url);
}

/// The authority read its clock between our two readings, so a slow response is not an offset.
Outcome<Millis> clock_offset(const std::string& url, const net::HttpAccess& access,
                             const Probes& probes, UnixMillis& certificate_end) {
  const UnixMillis before = probes.clock->now();
  DAYMARK_TRY(net::HttpResponse response, probes.get(url, access));
  certificate_end = response.certificate_end;
  DAYMARK_TRY(const std::string body, net::body_of(std::move(response), url));
  const UnixMillis after = probes.clock->now();
  DAYMARK_TRY(const nlohmann::json health, about(parse_json(body), url));
  const auto theirs = from_rfc3339(required_text_field(health, "time").value_or(""));
  if (!theirs || (before <= *theirs && *theirs <= after)) return Millis{};
  return (*theirs < before ? before : after) - *theirs;
}

/// Authorities of earlier releases respond with status 404, and report no problems.
Outcome<void> read_report(const Outcome<net::HttpResponse>& response, AuthorityFacts& out) {
  if (!response) return std::unexpected(response.error());
  out.rejects_credential = response->status == 401;
  if (out.rejects_credential || response->status == 403 || response->status == 404) return {};
  DAYMARK_TRY(const std::string body, net::body_of(*response, out.url));
  DAYMARK_TRY(out.report, authority::parse_problems(body));
  return {};
}

Outcome<void> add_logged_denial(const AuthorityAddress& server, agent::AgentState& gpu,
                                const Probes& probes) {
  const std::string id = to_hex(gpu.chip.view());
  DAYMARK_TRY(const std::string body,
              fetch(server.url + "/names?find=" + id, server.access, probes));
  DAYMARK_TRY(const nlohmann::json found, about(parse_json(body), server.url));
  DAYMARK_TRY(const nlohmann::json* items, about(required_field(found, "items"), server.url));
  for (const nlohmann::json& item : *items) {
    const auto terms = required_field(item, "denial_terms");
    if (!terms || required_text_field(item, "chip").value_or("") != id) continue;
    const auto text = [&](const char* name) {
      return required_text_field(**terms, name).value_or("");
    };
    if (text("reason").empty()) continue;
    gpu.denial = utf8_prefix(text("reason"), order::reason_size_max);
    gpu.appeal_until = from_rfc3339(text("appeal_until")).value_or(UnixMillis{});
    gpu.finding = from_hex_fixed<32>(text("finding")).value_or(Digest{});
  }
  return {};
}

struct Peer {
  PeerFault fault;
  bool is_beacon = false;
};

void add_cosigners(Check check, std::string_view policy_text, std::vector<Peer>& out) {
  const auto policy = tlog::Policy::parse(policy_text);
  for (std::size_t i = 0; policy && i < policy->member_count(); ++i) {
    const std::string url(policy->witness_url(i));
    if (!url.empty()) out.push_back({{check, std::string(policy->witness_key(i).name), url}});
  }
}

void add_beacons(const order::Charter& charter, ByteView announced, std::vector<Peer>& out) {
  const std::vector<authority::SignedHelper> helpers = authority::open_helpers(announced);
  for (const order::BeaconEntry& beacon : charter.beacon_list()) {
    const auto found = std::ranges::find_if(
        helpers, [&](const authority::SignedHelper& one) { return one.helper.key == beacon.key; });
    const std::string address = found == helpers.end() ? "" : found->helper.address;
    out.push_back({{Check::beacons, std::string(beacon.name), address}, true});
  }
}

bool is_own(const installation::Settings& settings, const std::string& address) {
  namespace port = installation::port;
  return std::ranges::any_of(
      std::array{port::witness, port::mirror_a, port::mirror_b, port::beacon},
      [&](unsigned offset) { return address.contains(settings.endpoint(offset)); });
}

/// Only the authority needs to reach witnesses and mirrors, and only GPUs need to reach beacons.
std::vector<Peer> peers_of(const Facts& facts, const order::Charter* charter) {
  std::vector<Peer> out;
  const installation::Settings& settings = *facts.settings;
  const std::vector<installation::NodeRole> services = settings.joined_services();
  for (unsigned offset = 0; facts.is_running && offset < services.size(); ++offset) {
    const bool is_beacon = services[offset] == installation::NodeRole::beacon;
    const std::string name(installation::name_of(services[offset]));
    const std::string address = is_beacon ? settings.endpoint(offset) : settings.url(offset);
    out.push_back({{Check::service, name, address, true}, is_beacon});
  }
  if (!services.empty()) return out;
  if (charter == nullptr) return out;
  if (!settings.joined) {
    add_cosigners(Check::witnesses, charter->log_policy, out);
    add_cosigners(Check::mirrors, charter->mirror_policy, out);
    const auto moved =
        installation::moved_peers(installation::Directory(facts.directory), settings, *charter);
    for (Peer& peer : out)
      if (moved.contains(peer.fault.address)) peer.fault.address = moved.at(peer.fault.address);
  }
  if (!facts.authority.helpers.empty())
    add_beacons(*charter, bytes_of(facts.authority.helpers), out);
  constexpr unsigned beacon = installation::port::beacon;
  for (Peer& peer : out) {
    if (settings.joined) break;
    if (peer.fault.address == settings.public_endpoint(beacon))
      peer.fault.address = settings.endpoint(beacon);
    peer.fault.is_local = is_own(settings, peer.fault.address);
  }
  // The first machine's own servers are not expected to respond while it is stopped.
  std::erase_if(out, [&](const Peer& peer) { return peer.fault.is_local && !facts.is_running; });
  return out;
}

bool responds(const Peer& peer, const Probes& probes) {
  const std::string& address = peer.fault.address;
  if (address.empty()) return false;
  if (peer.is_beacon) return probes.ping_beacon(address).has_value();
  // Third-party witnesses have no /healthz, so any status but a server error counts.
  const auto response = probes.get(address + (address.ends_with('/') ? "" : "/") + "healthz", {});
  return response && response->status < 500;
}

AuthorityFacts query_authority(const std::string& url, const net::HttpAccess& access,
                               const Probes& probes, Depth depth) {
  AuthorityFacts out;
  out.url = url;
  const net::HttpAccess anonymous{{}, access.trust};
  UnixMillis certificate_end;
  const Outcome<Millis> offset = clock_offset(url + "/healthz", anonymous, probes, certificate_end);
  if (!offset) {
    out.reached = std::unexpected(offset.error());
    return out;
  }
  out.clock_ahead = *offset;
  auto charter =
      std::async(std::launch::async, [&] { return fetch(url + "/charter", anonymous, probes); });
  auto helpers = std::async(std::launch::async, [&]() -> std::string {
    return depth == Depth::full ? fetch(url + "/helpers", access, probes).value_or("") : "";
  });
  if (!access.bearer.empty()) out.reached = read_report(probes.get(url + "/problems", access), out);
  authority::note_certificate(out.report, certificate_end);
  const std::string encoded = charter.get().value_or("");
  out.charter.assign(encoded.begin(), encoded.end());
  out.helpers = helpers.get();
  return out;
}

/// Queries, in parallel, the servers that this machine runs or depends on. `charter` is null if
/// the charter in force is unknown.
std::vector<PeerFault> query_peers(const Facts& facts, const order::Charter* charter,
                                   const Probes& probes) {
  const std::vector<Peer> peers = peers_of(facts, charter);
  std::vector<std::future<bool>> responses;
  responses.reserve(peers.size());
  for (const Peer& peer : peers)
    responses.push_back(std::async(std::launch::async, [&] { return responds(peer, probes); }));
  std::vector<PeerFault> out;
  for (std::size_t i = 0; i < peers.size(); ++i)
    if (!responses[i].get()) out.push_back(peers[i].fault);
  return out;
}

// Finds secret keys that are missing, damaged or readable by other users.

namespace fs = std::filesystem;
namespace key = installation::key;

/// The secret files without which one of this machine's services can't start.
std::vector<std::string> required_files(const installation::Directory& directory,
                                        const installation::Settings& settings,
                                        const order::Charter* charter) {
  if (settings.joined) {
    std::vector<std::string> out;
    for (const installation::NodeRole service : settings.joined_services())
      out.push_back(directory.secret_key(installation::name_of(service)));
    return out;
  }
  std::vector<std::string> out{directory.secret_key(key::log)};
  if (!settings.tls_pin.empty()) out.push_back(directory.certificate_key());
  if (charter == nullptr) return out;
  std::ranges::copy(installation::missing_service_keys(directory, *charter),
                    std::back_inserter(out));
  return out;
}

/// Finds the parties' keys that this installation created and that the charter still lists. An
/// installation that was created with `--parties` has another name, and never had them.
void find_lost_party_keys(const installation::Directory& directory, const order::Charter& charter,
                          std::vector<KeyFault>& out) {
  if (charter.name != installation::trial_name && charter.name != installation::metering_name)
    return;
  for (const std::string_view name : {key::owner, key::maker, key::regulator, key::authority}) {
    const std::string file = directory.secret_key(name);
    const auto keys = crypto::read_public_keys(directory.public_key(name));
    if (path_exists(file) || !keys || !charter.party_of(crypto::key_id(keys->sign))) continue;
    const bool signs_licences = name == key::authority && installation::is_enforcing(directory);
    out.push_back(
        {file, signs_licences ? KeyFault::Kind::signer_missing : KeyFault::Kind::missing});
  }
}

void inspect_files(const std::string& folder, std::vector<KeyFault>& out) {
  std::error_code failed;
  for (fs::directory_iterator file(folder, failed); !failed && file != fs::directory_iterator();
       file.increment(failed)) {
    const fs::path& path = file->path();
    if (path.extension() != ".key" && path.extension() != ".credential") continue;
    std::error_code none;
    const fs::perms others = fs::perms::group_all | fs::perms::others_all;
    const bool is_pair = path.extension() == ".key" && path.filename() != "tls.key";
    if ((file->status(none).permissions() & others) != fs::perms::none) {
      out.push_back({path.string(), KeyFault::Kind::exposed});
    } else if (is_pair && !crypto::read_key_pair(path.string())) {
      out.push_back({path.string(), KeyFault::Kind::damaged});
    }
  }
}

std::vector<KeyFault> inspect_keys(const Facts& facts, const order::Charter* charter) {
  const installation::Directory directory(facts.directory);
  std::vector<KeyFault> out;
  for (const std::string& folder : {directory.law(), directory.keys(), directory.client()})
    inspect_files(folder, out);
  std::ranges::sort(out, {}, &KeyFault::file);
  if (!facts.settings) {
    const auto party = installation::read_context(directory).value_or(std::nullopt);
    if (party && party->key.starts_with('/') && !path_exists(party->key))
      out.push_back({party->key, KeyFault::Kind::missing});
    return out;
  }
  for (const std::string& file : required_files(directory, *facts.settings, charter))
    if (!path_exists(file)) out.push_back({file, KeyFault::Kind::missing});
  if (facts.is_first_machine() && charter != nullptr)
    find_lost_party_keys(directory, *charter, out);
  for (const installation::GovernedChip& chip : facts.settings->chips) {
    const std::string folder = directory.chip(chip.name);
    inspect_files(folder, out);
    // A GPU that has never been started has no key yet.
    const bool has_state = path_exists(folder + "/chip.pub") || path_exists(folder + "/counter");
    if (has_state && !path_exists(folder + "/chip.key"))
      out.push_back({folder + "/chip.key", KeyFault::Kind::missing});
  }
  return out;
}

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

void add_logged_denials(const AuthorityAddress& authority, std::span<GpuFacts> gpus,
                        const Probes& probes) {
  // Leaving this function waits for the queries. Their errors are those that query_authority finds.
  std::vector<std::future<Outcome<void>>> queries;
  for (GpuFacts& gpu : gpus) {
    if (!gpu.state || gpu.state->status.status.standing == governor::Standing::released) continue;
    queries.push_back(std::async(std::launch::async,
                                 [&] { return add_logged_denial(authority, *gpu.state, probes); }));
  }
}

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
  if (path_exists(directory.settings())) {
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
