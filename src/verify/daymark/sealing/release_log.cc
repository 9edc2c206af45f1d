#include "daymark/sealing/release_log.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/error_table.h"
#include "daymark/cbor/items.h"
#include "daymark/sealing/errors.h"

namespace daymark::sealing {

namespace {

constexpr cbor::FileFormat log_form{"daymark-releases-v1", 2, errc::sealing_form};
constexpr std::size_t entry_items = 3;

/// Reads the next entry and verifies its signature and its position in the chain.
Result<LogEntry> read_log_entry(cbor::Reader& in, const ReleaseLog& log) {
  DAYMARK_CHECK(in.enter_array_of(entry_items));
  DAYMARK_TRY(const ByteView record, in.read_bytes(1, policy_size_max));
  LogEntry out;
  DAYMARK_TRY(out.policy, in.read_text(policy_size_max));
  DAYMARK_TRY(out.request, in.read_bytes(0, request_size_max));
  DAYMARK_TRY(out.release, verify_release(record, log.sealed.header.owner));
  out.digest = crypto::sha256(record);
  const bool is_first = log.entries.empty();
  const Digest before = is_first ? Digest{} : log.entries.back().digest;
  const bool follows = out.release.number == log.entries.size() + 1 &&
                       out.release.before == before && out.release.sealed == log.sealed.id;
  const bool is_omitted = out.request.empty() && !out.release.released;
  const bool is_whole = out.release.policy == crypto::sha256(bytes_of(out.policy)) &&
                        (is_omitted || out.release.request == crypto::sha256(out.request));
  return follows && is_whole ? Result<LogEntry>(out) : fail(errc::releases_chain);
}

std::string name_of_entry(std::size_t number) {
  return fmt::format("entry {}", number);
}

/// Shortens a clause name to fit in a record. The names of valid fields always fit.
std::string clause_of(const Failure& refusal) {
  return refusal.subject.substr(0, std::min(refusal.subject.size(), clause_size_max));
}

Outcome<MetRequest> judge_once(ByteView request, const ReleaseDesk& desk) {
  DAYMARK_TRY(MetRequest met, judge_request(request, desk.question));
  if (desk.log.has_released(met.key())) return refuse(errc::release_again, "request");
  return met;
}

/// The fields of the next record that do not depend on the decision.
Release next_release(ByteView request, const ReleaseDesk& desk) {
  const std::vector<LogEntry>& before = desk.log.entries;
  Release out;
  out.number = before.size() + 1;
  if (!before.empty()) out.before = before.back().digest;
  out.time = desk.question.now;
  out.sealed = desk.log.sealed.id;
  out.policy = crypto::sha256(bytes_of(desk.policy));
  out.request = crypto::sha256(request);
  out.chip = claimed_chip(request);
  return out;
}

/// Whether the log has room for one more refusal.
bool has_room_for_refusals(const ReleaseLog& log) {
  constexpr std::size_t record_size = 512;
  std::size_t size = 0;
  for (const LogEntry& entry : log.entries)
    if (!entry.release.released) size += record_size + entry.policy.size() + entry.request.size();
  return size < refusals_size_max;
}

/// Evaluates one entry again and returns the result as a record would state it.
Errc reevaluate_entry(const LogEntry& entry, const ReleaseLog& log, const ZoneOf& zone_of) {
  const auto policy = parse_policy(entry.policy);
  if (!policy) return policy.error().error.code;
  const auto zone = zone_of(*policy);
  if (!zone) return zone.error().error.code;
  const auto met =
      judge_request(entry.request, {*policy, log.sealed.id, entry.release.time, *zone, {}});
  if (!met) return met.error().error.code;
  const bool same = !entry.release.released || (entry.release.released->key == met->key() &&
                                                entry.release.released->ends <= met->ends());
  return same ? Errc{} : errc::releases_judged;
}

}  // namespace

bool ReleaseLog::has_released(const crypto::ExchangePublicKey& key) const {
  return std::ranges::any_of(entries, [&](const LogEntry& entry) {
    return entry.release.released && entry.release.released->key == key;
  });
}

std::vector<Byte> begin_log(ByteView header) {
  return cbor::encode([&](cbor::Writer& out) {
    log_form.open(out);
    out.put_bytes(header);
  });
}

Outcome<ReleaseLog> read_log(ByteView file) {
  cbor::Reader in(file);
  ReleaseLog out;
  DAYMARK_CHECK(log_form.enter(in));
  DAYMARK_TRY(const ByteView header, in.read_bytes(1, header_size_max));
  DAYMARK_TRY(out.sealed, parse_header(header));
  while (!in.at_end()) {
    const std::string name = name_of_entry(out.entries.size() + 1);
    DAYMARK_TRY(const LogEntry entry, about(read_log_entry(in, out), name));
    out.entries.push_back(entry);
  }
  return out;
}

bool is_release_log(ByteView file) {
  return log_form.matches(file);
}

Outcome<void> extend_log(ReleaseLog& log, ByteView entry) {
  cbor::Reader in(entry);
  DAYMARK_TRY(const LogEntry read, about(read_log_entry(in, log), "entry"));
  log.entries.push_back(read);
  return {};
}

Outcome<ReleaseAnswer> answer_request(ByteView request, const ReleaseDesk& desk, Random& random) {
  if (const auto read = parse_request(request); !read) {
    return std::unexpected(Failure(read.error(), "request"));
  }
  const Outcome<MetRequest> met = judge_once(request, desk);
  if (!met && !has_room_for_refusals(desk.log)) return std::unexpected(met.error());
  ReleaseAnswer out;
  out.release = next_release(request, desk);
  Grant grant;
  if (met) {
    const crypto::ExchangePublicKey key = met->key();
    grant.policy = desk.policy;
    grant.sealed = crypto::seal(desk.data, std::span(&key, 1), random);
    out.release.released = {key, met->ends(), digest_of_box(grant.sealed)};
    out.level = met->level();
    out.under_trial = met->under_trial();
  } else {
    out.release.refusal = met.error().error.code;
    out.release.clause = clause_of(met.error());
  }
  grant.record = sign_release(out.release, desk.sign);
  out.entry = cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(entry_items);
    writer.put_bytes(grant.record);
    writer.put_text(desk.policy);
    writer.put_bytes(met || request.size() <= refused_request_kept ? request : ByteView());
  });
  out.grant = met ? Outcome<std::vector<Byte>>(print_grant(grant)) : std::unexpected(met.error());
  return out;
}

Outcome<void> judge_log(const ReleaseLog& log, const ZoneOf& zone_of) {
  // Earlier releases decided without a margin at the borders, and the log does not name the
  // release.
  const ZoneOf exact_zone_of = [&](const auto& policy) {
    auto zone = zone_of(policy);
    if (zone) *zone = zone->transform(&geo::Zone::without_margin);
    return zone;
  };
  for (std::size_t i = 0; i < log.entries.size(); ++i) {
    const LogEntry& entry = log.entries[i];
    const Errc stated = entry.release.refusal;
    // These two refusals depend on an earlier release or on a challenge that only the owner knows.
    if (stated == errc::release_again || stated == errc::release_challenge) continue;
    if (entry.request.empty()) continue;
    const Errc judged = reevaluate_entry(entry, log, zone_of);
    if (judged == stated || reevaluate_entry(entry, log, exact_zone_of) == stated) continue;
    const std::string said =
        judged == Errc{} ? "it meets the policy" : std::string(sentence(judged));
    return refuse(errc::releases_judged, name_of_entry(i + 1), said);
  }
  return {};
}

}  // namespace daymark::sealing
