// Examines records of outbound traffic.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/time.h"
#include "daymark/crypto/key_file.h"
#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/egress/destinations.h"
#include "daymark/egress/record.h"
#include "daymark/egress/record_print.h"

namespace daymark::dossier::internal {

namespace {

using evidence::NamedContent;

constexpr std::size_t flows_shown_max = 5;
constexpr std::size_t undeclared_shown_max = 20;
/// One minute is allowed, because a 24-hour recording ends with its last sample.
constexpr Millis recorded_least = hours(24) - minutes(1);

Millis time_recorded(const egress::Record& record) {
  Millis out;
  for (const egress::Period& period : record.periods)
    out = out + (period.until - period.from);
  return out;
}

/// Returns the trusted key that equals `key`, or null.
const TrustedKey* holder_of(const crypto::PublicKey& key, const Context& context) {
  const auto& keys = context.options.trust.keys;
  const auto found = std::ranges::find_if(keys, [&](const TrustedKey& one) {
    const auto known = crypto::parse_public_keys(text_of(one.content));
    return known && known->sign == key;
  });
  return found == keys.end() ? nullptr : &*found;
}

/// "rsync → 192.0.2.2:22, 12 MB"
std::string flow_in_words(const egress::Flow& flow) {
  const std::string who = flow.key.process.empty() ? "?" : flow.key.process;
  return fmt::format("{} → {}:{}, {}", who, egress::to_text(flow.key.address), flow.key.port,
                     egress::bytes_in_words(flow.sum.bytes));
}

/// The volume, the period and the largest flows.
std::string outflow_in_words(const egress::Record& record) {
  std::string out = fmt::format(
      "{}: {} / {}, {} – {}", record.host, egress::bytes_in_words(egress::total_of(record).bytes),
      to_words(time_recorded(record)), to_rfc3339(record.periods.front().from),
      to_rfc3339(record.periods.back().until));
  for (std::size_t i = 0; i < std::min(record.flows.size(), flows_shown_max); ++i)
    out += "; " + flow_in_words(record.flows[i]);
  return out + (record.flows.size() > flows_shown_max ? "; …" : "");
}

/// Appends what the recorder reports that it could not see.
Translated with_limits(Translated text, const egress::Record& record) {
  if (!record.group.empty()) add_line(text, phrase::one_cgroup.format_all(record.group));
  for (const Errc limit : record.unseen)
    add_line(text, sentences_of(limit));
  return text;
}

Translated destinations_in_words(const egress::DestinationCheck& check, const std::string& host) {
  Translated out = phrase::undeclared_count.format_all(host, check.undeclared.size());
  for (std::size_t i = 0; i < std::min(check.undeclared.size(), undeclared_shown_max); ++i)
    add_line(out, in_every_language(flow_in_words(check.undeclared[i])));
  if (check.undeclared.size() > undeclared_shown_max) add_line(out, in_every_language("…"));
  add_line(out, phrase::declared_list.format_all(check.allowed.size(),
                                                 fmt::to_string(fmt::join(check.allowed, "; "))));
  for (const Errc gap : check.incomplete)
    add_line(out, sentences_of(gap));
  return out;
}

/// Undeclared traffic counts however short the record is, but its absence needs a full day.
Finding finding_of_destinations(const egress::Record& record, const egress::AllowList& allowed,
                                bool is_trusted, const Serials& serials) {
  const egress::DestinationCheck check = egress::check_destinations(record, allowed);
  const UnixMillis time = record.periods.back().until;
  Finding out = finding_of(Proof::destinations, Bearing::open, check.reason, Level::host_signed);
  if (check.result == egress::DestinationResult::undeclared) {
    using enum evidence::Source;
    support(out, serials, evidence::Basis::contradicted(is_trusted ? host : unknown_signer, time));
  } else if (time_recorded(record) < recorded_least) {
    out.reason = errc::dossier_outflow_short;
  } else if (check.result == egress::DestinationResult::declared) {
    out = reported_by_host(is_trusted, Proof::destinations, check.reason, serials, time);
  }
  out.words = with_limits(destinations_in_words(check, record.host), record);
  return out;
}

}  // namespace

void examine_egress(const NamedContent& file, const Context& context, Exhibit& out) {
  out.command = "daymark verify egress " + shell_word(file.name);
  const auto record = egress::verify_record(file.content);
  if (!record) {
    out.findings.push_back(finding_of(Proof::egress, Bearing::denies, record.error().code));
    return;
  }
  const TrustedKey* const key = holder_of(record->key, context);
  const bool whole = egress::gaps_of(record->record).empty();
  const egress::Record& said = record->record;
  Finding finding = finding_of(Proof::egress, Bearing::open, errc::dossier_outflow_short);
  if (time_recorded(said) >= recorded_least) {
    finding = reported_by_host(key != nullptr, Proof::egress,
                               whole ? errc::dossier_outflow : errc::dossier_outflow_gaps,
                               context.equipment.in_host(said.host), said.periods.back().until);
  }
  finding.words = with_limits(in_every_language(outflow_in_words(said)), said);
  finding.as_of = said.periods.back().until;
  if (key == nullptr) finding.by = record->record.host;
  out.findings.push_back(std::move(finding));
  if (key != nullptr) name_file(out, "--signer", key->file);
  if (!context.given.allowed || !context.options.files.allow) return;
  name_file(out, "--allow", context.options.files.allow->file);
  out.findings.push_back(finding_of_destinations(said, *context.given.allowed, key != nullptr,
                                                 context.equipment.in_host(said.host)));
}

}  // namespace daymark::dossier::internal
