#include "daymark/authority/health/problem_finder.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/authority/forecast/batch_summary.h"
#include "daymark/authority/gpus/chip_directory.h"
#include "daymark/authority/health/problems.h"
#include "daymark/authority/metering/summaries.h"
#include "daymark/authority/storage/backup.h"
#include "daymark/authority/storage/records.h"
#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/timer.h"
#include "daymark/cbor/cose.h"
#include "daymark/governor/documents.h"
#include "daymark/net/certificates.h"
#include "daymark/tlog/errors.h"
#include "daymark/usage/billing/collection.h"

namespace daymark::authority {

namespace {

/// A connected host attests every hour.
constexpr Millis host_silence_max = hours(6);

/// No order records a release at the charter's end, so only the GPU's attestation shows it.
bool attests_release(ByteView attestation) {
  const Result<cbor::Sign1> message = cbor::parse_sign1(attestation);
  if (!message) return false;
  const Result<governor::Attestation> claims = governor::parse_attestation(message->payload);
  return claims && claims->standing == governor::Standing::released;
}

/// Maps each host to the oldest of its GPUs' last attestations.
using SilenceByHost = std::map<std::string, UnixMillis>;

Outcome<void> add_silent_gpus(Records& records, std::span<const Document> attestations,
                              SilenceByHost& out) {
  std::vector<ChipId> ids;
  std::ranges::transform(attestations, std::back_inserter(ids), &Document::chip);
  DAYMARK_TRY(const std::vector<HeldChip> held, records.chips_among(ids));
  DAYMARK_TRY(const auto names, records.documents_among(DocumentKind::gpu_name, ids));
  std::map<ChipId, std::string> hosts;
  for (const HeldChip& one : held)
    if (!one.chip.released) hosts[one.chip.chip] = to_hex(one.chip.chip.view());
  for (const Document& name : names) {
    const std::string_view label = text_of(name.body);
    if (hosts.contains(name.chip)) hosts[name.chip] = label.substr(0, label.find('/'));
  }
  for (const Document& one : attestations) {
    if (!hosts.contains(one.chip)) continue;
    UnixMillis& since = out.try_emplace(hosts[one.chip], one.received).first->second;
    since = std::min(since, one.received);
  }
  return {};
}

/// Finds the hosts whose GPUs have stopped attesting, the longest silent first. GPUs that are
/// released or have never attested do not count. It reads every attestation. Errors: those of the
/// records.
Outcome<std::vector<SilentHost>> find_silent_hosts(Records& records, UnixMillis now) {
  constexpr std::size_t at_once = 512;
  DAYMARK_TRY(std::vector<Document> old, records.documents_of_all(DocumentKind::attestation));
  std::erase_if(old, [&](const Document& one) {
    return now - one.received < host_silence_max || attests_release(one.body);
  });
  SilenceByHost hosts;
  for (std::size_t first = 0; first < old.size(); first += at_once) {
    const auto some = std::span(old).subspan(first, std::min(at_once, old.size() - first));
    DAYMARK_CHECK(add_silent_gpus(records, some, hosts));
  }
  std::vector<SilentHost> out;
  for (const auto& [host, since] : hosts)
    out.push_back({host, since});
  std::ranges::stable_sort(out, {}, &SilentHost::since);
  return out;
}

using Problems = std::vector<Problem>;

void find_log_problem(const ProblemNotes& notes, Problems& out) {
  if (notes.log) return;
  const Errc code = notes.log.error().error.code;
  if (code != errc::log_behind && code != errc::log_forked) return;
  out.push_back({std::string(problem_code::log_behind),
                 fmt::format("The authority's log {} its witnesses or mirrors, so no order or "
                             "licence can be issued.",
                             code == errc::log_behind ? "is behind" : "conflicts with"),
                 "On the authority's machine, run `daymark down`, `daymark fleet restore` and "
                 "`daymark up`."});
}

void find_draft_problem(const ProblemNotes& notes, bool has_details, Problems& out) {
  if (!notes.draft_failure) return;
  out.push_back({std::string(problem_code::terms_invalid),
                 has_details
                     ? "The authority cannot draft licences: " + describe(*notes.draft_failure)
                     : "The authority cannot draft licences from its licence terms.",
                 "Correct the licence terms (terms.json) on the authority's machine. No restart is "
                 "needed."});
}

void find_geofence_problem(const ProblemNotes& notes, bool has_details, Problems& out) {
  if (notes.geofence_problem.empty()) return;
  out.push_back(
      {std::string(problem_code::batch_geofence),
       has_details ? notes.geofence_problem
                   : "A geofence in the licence terms does not suit the charter.",
       "Replace it in the licence terms (terms.json) with one from `daymark order fence compile "
       "--fleet`, or remove it."});
}

void find_signing_problems(const ProblemNotes& notes, UnixMillis now, bool has_details,
                           Problems& out) {
  for (const auto& [party, reason] : notes.refusals) {
    out.push_back({std::string(problem_code::batch_refused),
                   fmt::format("The signer of the party \"{}\" refused the licence batch{}", party,
                               has_details ? ": " + reason : "."),
                   "Correct the licence terms (terms.json), or change that signer's rules "
                   "(rules.json) and restart it."});
  }
  const std::optional<UnixMillis> since = notes.waiting_since;
  if (!since || now - *since < batch_patience) return;
  out.push_back(
      {std::string(problem_code::batch_waiting),
       fmt::format("A licence batch has been waiting for signatures since {}.", to_rfc3339(*since)),
       "A party that may sign licences must run `daymark service signer`, or sign the batch "
       "from `daymark inbox`."});
}

void find_silent_peers(const ProblemNotes& notes, std::string_view policy, std::string_view code,
                       Problems& out) {
  std::vector<std::string> silent = urls_of(policy);
  const std::size_t all = silent.size();
  std::erase_if(silent, [&](const std::string& url) { return !notes.silent_peers.contains(url); });
  if (silent.empty()) return;
  out.push_back({std::string(code),
                 fmt::format("The authority cannot reach {} of {} {}: {}.", silent.size(), all,
                             code == problem_code::mirror_unreachable ? "mirrors" : "witnesses",
                             fmt::join(silent, ", ")),
                 "Run `daymark up` on the machine at that address, and check the network between "
                 "it and the authority."});
}

/// A peer that does not respond at all is reported as unreachable instead.
void find_refusing_peers(Authority& authority, const ProblemNotes& notes,
                         const order::Charter& charter, Problems& out) {
  for (const std::string_view policy : {charter.log_policy, charter.mirror_policy}) {
    for (const std::string& url : urls_of(policy)) {
      const std::optional<Failure> why = authority.refusal_of(url);
      if (!why || notes.silent_peers.contains(url)) continue;
      out.push_back({std::string(problem_code::peer_refuses),
                     "A witness or mirror refused to cosign the log: " + describe(*why),
                     "Ask its operator. Status 404 means that it does not know this log yet, and "
                     "429 that it limits the rate of requests."});
    }
  }
}

/// The search reads every attestation, so a large fleet's result is reused. That keeps it to 1% of
/// a core. Hosts need a moment to return after a start.
Outcome<std::vector<SilentHost>> current_silent_hosts(Authority& authority,
                                                      const ProblemNotes& notes) {
  const UnixMillis now = authority.clock().now();
  if (!notes.serving_since || !has_elapsed(minutes(2), *notes.serving_since, now))
    return std::vector<SilentHost>();
  const auto began = std::chrono::steady_clock::now();
  if (began < notes.silent_hosts_expire) return notes.silent_hosts;
  DAYMARK_TRY(std::vector<SilentHost> out, find_silent_hosts(authority.records(), now));
  const auto took = std::chrono::steady_clock::now() - began;
  authority.problem_board().update([&](ProblemNotes& kept) {
    kept.silent_hosts = out;
    if (took > std::chrono::milliseconds(100)) kept.silent_hosts_expire = began + 100 * took;
  });
  return out;
}

void add_silent_hosts(std::vector<SilentHost> hosts, bool has_details, ProblemReport& out) {
  if (hosts.empty()) return;
  std::string message =
      fmt::format("{} {} sent nothing for more than {}", hosts.size(),
                  hosts.size() == 1 ? "host has" : "hosts have", to_words(host_silence_max));
  hosts.resize(has_details ? std::min(hosts.size(), silent_hosts_max) : 0);
  const char* separator = ": ";
  for (const SilentHost& one : hosts | std::views::take(4)) {
    message += fmt::format("{}{} since {}", std::exchange(separator, ", "), one.host,
                           to_rfc3339(one.since));
  }
  out.problems.push_back({std::string(problem_code::hosts_silent), message + ".",
                          "Run `daymark doctor` on each of them. If a host has left the fleet, "
                          "run `daymark gpu retire --host HOST`."});
  out.silent_hosts = std::move(hosts);
}

/// A host accepts the setting for the collection of usage only from the owner's key in its charter.
Outcome<void> find_unconfirmed_collection(Authority& authority, const order::Charter& charter,
                                          Problems& out) {
  Records& records = authority.records();
  DAYMARK_TRY(const std::vector<Byte> setting, metering::stored_collection(records));
  const Result<billing::Collection> collection = billing::parse_collection(setting);
  if (!collection || !collection->reader || billing::verify_collection(setting, charter)) return {};
  DAYMARK_TRY(const std::uint64_t count, records.chip_count());
  DAYMARK_TRY(const auto newest, records.chips_page({std::max<std::uint64_t>(count, 1) - 1, 1}));
  if (newest.empty()) return {};
  DAYMARK_TRY(const auto enrolment, records.order_at({newest.front().chip, 1}));
  if (!enrolment) return {};
  const DatedCharter& at_enrolment = authority.orders().charters().in_force(enrolment->submitted);
  const Result<order::Charter> then = order::parse_charter(at_enrolment.encoded);
  if (then && billing::verify_collection(setting, *then)) return {};
  out.push_back({std::string(problem_code::usage_unconfirmed),
                 "The owner's key has changed, so hosts that joined since then send no usage.",
                 "The owner must run `daymark usage collect` with the new key."});
  return {};
}

Outcome<void> add_licence_span(Records& records, ProblemReport& out) {
  DAYMARK_TRY(const std::vector<IssuedBatch> newest, records.batches({.limit = 1}));
  if (newest.empty()) return {};
  DAYMARK_TRY(const auto summary, forecast::load_summary(records, newest.front().place.root));
  for (const auto& [slot, content] : summary.value_or(forecast::BatchSummary())) {
    const auto* const licence = std::get_if<entitlement::Licence>(&content);
    if (licence == nullptr || (out.licences_end && *out.licences_end <= licence->not_after))
      continue;
    out.licences_start = licence->not_before;
    out.licences_end = licence->not_after;
  }
  return {};
}

Outcome<void> add_end_dates(Authority& authority, const ProblemNotes& notes, ProblemReport& out) {
  const ByteView newest = authority.orders().charters().links().back()->charter.encoded;
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(newest), "charter"));
  out.charter_end = charter.silence.sunset;
  if (!notes.certificate_file.empty()) {
    const auto served = net::inspect_certificate(read_text(notes.certificate_file).value_or(""));
    if (served) out.certificate_end = served->end;
  }
  DAYMARK_CHECK(add_licence_span(authority.records(), out));
  const auto waiting = std::ranges::find(out.problems, problem_code::batch_waiting, &Problem::code);
  if (waiting != out.problems.end() && out.licences_end) {
    waiting->message +=
        fmt::format(" The current licences end at {}.", to_rfc3339(*out.licences_end));
  }
  return {};
}

Outcome<void> find_opened_gates(Authority& authority, bool has_details, Problems& out) {
  DAYMARK_TRY(const auto stored, authority.records().documents_of_all(DocumentKind::gate_opening));
  const UnixMillis now = authority.clock().now();
  // A host can report any name, so hosts are also told apart by their credentials.
  std::map<std::pair<std::string, std::string>, UnixMillis> by_host;
  for (const Document& document : stored) {
    DAYMARK_TRY(const GateOpening opening, parse_gate_opening(text_of(document.body)));
    // Earlier releases stored openings that start in the future.
    if (opening.until <= now || opening.from > now + gate_opening_ahead_max) continue;
    DAYMARK_TRY(const ChipDetails details, ChipDirectory(authority).details(document.chip));
    by_host.emplace(std::pair(details.host, opening.credential), opening.until);
  }
  if (by_host.empty()) return {};
  std::string message = fmt::format("The kernel gate has been opened on {} host{}", by_host.size(),
                                    by_host.size() == 1 ? "" : "s");
  constexpr std::size_t named_max = 4;
  const char* separator = ": ";
  for (const auto& [host, until] : by_host | std::views::take(has_details ? named_max : 0)) {
    const auto& [name, credential] = host;
    message +=
        fmt::format("{}{} until {}", std::exchange(separator, ", "), name, to_rfc3339(until));
    if (!credential.empty()) message += fmt::format(" (reported with credential {})", credential);
  }
  out.push_back({std::string(problem_code::gate_opened), message + ".",
                 "`daymark gpu show GPU` shows who opened it and why. To end the opening, run "
                 "`daymark gate open --end` on that host."});
  return {};
}

}  // namespace

Outcome<ProblemReport> find_problems(Authority& authority, Audience audience) {
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  const ProblemNotes notes = authority.problem_notes();
  const bool has_details = audience == Audience::operators;
  ProblemReport out;
  find_log_problem(notes, out.problems);
  // A replica that has lost the lead still has the notes of its term.
  if (authority.leads()) {
    find_draft_problem(notes, has_details, out.problems);
    find_geofence_problem(notes, has_details, out.problems);
    find_signing_problems(notes, authority.clock().now(), has_details, out.problems);
  }
  find_silent_peers(notes, charter.log_policy, problem_code::witness_unreachable, out.problems);
  find_silent_peers(notes, charter.mirror_policy, problem_code::mirror_unreachable, out.problems);
  find_refusing_peers(authority, notes, charter, out.problems);
  if (audience != Audience::hosts) {
    DAYMARK_CHECK(find_opened_gates(authority, has_details, out.problems));
    DAYMARK_TRY(std::vector<SilentHost> silent, current_silent_hosts(authority, notes));
    add_silent_hosts(std::move(silent), has_details, out);
    DAYMARK_CHECK(find_unconfirmed_collection(authority, charter, out.problems));
  }
  DAYMARK_CHECK(add_end_dates(authority, notes, out));
  out.peers_checked = notes.peers_checked;
  out.issues_licences = notes.issues_licences;
  out.tracks_backups = !notes.directory.empty() && audience != Audience::hosts;
  if (out.tracks_backups) out.last_backup = last_backup(notes.directory);
  return out;
}

}  // namespace daymark::authority
