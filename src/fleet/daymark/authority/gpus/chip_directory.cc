#include "daymark/authority/gpus/chip_directory.h"

#include <algorithm>
#include <limits>

#include "daymark/authority/authority.h"
#include "daymark/authority/forecast/forecast.h"
#include "daymark/authority/orders/denial_cases.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/cbor/cose.h"
#include "daymark/governor/documents.h"

namespace daymark::authority {

namespace {

constexpr std::uint64_t search_limit = named_chips_max + 1;

/// The lowest and the highest chip ID that start with these digits.
std::optional<std::pair<ChipId, ChipId>> ids_starting_with(const std::string& prefix) {
  constexpr std::size_t digits = 2 * ChipId::size;
  if (prefix.size() < id_prefix_min || prefix.size() > digits) return std::nullopt;
  const std::size_t rest = digits - prefix.size();
  const auto first = from_hex_fixed<ChipId::size>(ascii_lower(prefix) + std::string(rest, '0'));
  const auto last = from_hex_fixed<ChipId::size>(ascii_lower(prefix) + std::string(rest, 'f'));
  if (!first || !last) return std::nullopt;
  return std::pair(ChipId{*first}, ChipId{*last});
}

bool is_selected(const ChipSearch& search, const ChipId& chip, const std::string& serial) {
  const bool in_range = search.ids && search.ids->first <= chip && chip <= search.ids->second;
  return in_range || (!search.serial.empty() && serial == search.serial);
}

}  // namespace

Outcome<std::vector<ChipRecord>> Records::find_chips(const ChipSearch& search) {
  DAYMARK_TRY(std::vector<ChipRecord> out, chips());
  std::erase_if(out,
                [&](const ChipRecord& one) { return !is_selected(search, one.chip, one.serial); });
  out.resize(std::min<std::uint64_t>(out.size(), search.limit));
  return out;
}

Outcome<std::vector<Document>> Records::find_documents(DocumentKind kind, std::string_view prefix,
                                                       std::uint64_t limit) {
  DAYMARK_TRY(std::vector<Document> out, documents_of_all(kind));
  std::erase_if(out, [&](const Document& one) { return !text_of(one.body).starts_with(prefix); });
  out.resize(std::min<std::uint64_t>(out.size(), limit));
  return out;
}

Outcome<void> ChipDirectory::set_name(const ChipId& chip, const std::string& label) {
  Records& records = authority_.records();
  DAYMARK_TRY(const auto stored, records.documents(DocumentKind::gpu_name, chip));
  if (!stored.empty() && text_of(stored.front().body) == label) return {};
  return records.put_document(
      {DocumentKind::gpu_name, chip, {}, {label.begin(), label.end()}, authority_.clock().now()});
}

Outcome<GateOpenings> ChipDirectory::gate_openings(const ChipId& chip) {
  DAYMARK_TRY(const auto stored, authority_.records().documents(DocumentKind::gate_opening, chip));
  return stored.empty() ? GateOpenings{} : parse_gate_openings(text_of(stored.front().body));
}

Outcome<void> ChipDirectory::record_gate_opening(const ChipId& chip, const GateOpening& opening) {
  DAYMARK_TRY(GateOpenings openings, gate_openings(chip));
  add_gate_opening(openings, opening);
  const std::string text = print_gate_openings(openings);
  return authority_.records().put_document(
      {DocumentKind::gate_opening, chip, {}, {text.begin(), text.end()}, authority_.clock().now()});
}

Outcome<std::optional<SuspensionSpan>> ChipDirectory::suspension_of(const ChipId& chip) {
  if (!suspensions_) {
    DAYMARK_TRY(suspensions_,
                forecast::read_suspensions({authority_.records(), authority_.batch_summaries(),
                                            authority_.orders(), authority_.clock().now()}));
  }
  DAYMARK_TRY(const std::vector<Byte> stored, authority_.chips().attestation(chip));
  const auto message = cbor::parse_sign1(stored);
  if (!message) return suspensions_(chip, false);
  const Result<governor::Attestation> claims = governor::parse_attestation(message->payload);
  return suspensions_(chip, claims && claims->standing == governor::Standing::suspended);
}

Outcome<ChipDetails> ChipDirectory::details(const ChipId& chip) {
  ChipDetails out;
  DAYMARK_TRY(const auto names, authority_.records().documents(DocumentKind::gpu_name, chip));
  if (!names.empty()) {
    const std::string_view label = text_of(names.front().body);
    out.host = label.substr(0, label.find('/'));
    out.name = label.substr(label.find('/') + 1);
  }
  DAYMARK_TRY(out.gate_openings, gate_openings(chip));
  DenialCases cases(authority_.records(), authority_.orders());
  DAYMARK_TRY(const auto standing, authority_.orders().restrictions_on(chip));
  for (const auto& [one, charter, logged] : standing) {
    if (one.is_suspension() && !out.suspension) {
      DAYMARK_TRY(out.suspension, suspension_of(chip));
    }
    if (!one.is_denial()) continue;
    out.denial = name_of(CaseState::denied);
    out.denial_period = {out.denial_period ? out.denial_period->from : one.from, one.until};
    DAYMARK_TRY(out.denial_terms, cases.terms_of(one.hash));
  }
  if (out.denial_terms) return out;
  DAYMARK_TRY(const auto found, cases.find(chip));
  if (!found) return out;
  out.denial = name_of(found->state);
  out.denial_terms = denial_terms_of(*found);
  return out;
}

Outcome<std::optional<ChipEntry>> ChipDirectory::entry(const ChipId& chip) {
  ChipEntry out;
  out.chip = chip;
  DAYMARK_TRY(const auto record, authority_.records().chip(chip));
  if (record) {
    out.model = record->model;
    out.serial = record->serial;
    out.state = record->released ? Membership::released : Membership::enrolled;
  } else {
    DAYMARK_TRY(const auto requests, authority_.records().documents(DocumentKind::admission, chip));
    if (requests.empty()) return std::nullopt;
    DAYMARK_TRY(const Admission request, about(parse_admission(requests[0].body), "admission"));
    out.model = request.model;
    out.serial = request.serial;
    out.state = Membership::waiting;
  }
  DAYMARK_TRY(out.credential, authority_.admissions().sponsor_of(chip));
  DAYMARK_TRY(out.details, details(chip));
  return out;
}

Outcome<std::vector<ChipEntry>> ChipDirectory::entries(const std::vector<ChipId>& chips) {
  std::map<std::pair<std::uint64_t, ChipId>, ChipEntry> sorted;
  for (const ChipId& chip : chips) {
    DAYMARK_TRY(const auto record, authority_.records().chip(chip));
    DAYMARK_TRY(auto found, entry(chip));
    const std::uint64_t slot = record ? record->slot : std::numeric_limits<std::uint64_t>::max();
    if (found) sorted.emplace(std::pair(slot, chip), *std::move(found));
  }
  std::vector<ChipEntry> out;
  out.reserve(sorted.size());
  for (auto& [place, one] : sorted)
    out.push_back(std::move(one));
  return out;
}

Outcome<std::vector<ChipEntry>> ChipDirectory::find(const std::string& text) {
  // A whole ID needs no scan. Hosts look their GPUs up in this way for every health check.
  if (const auto id = from_hex_fixed<ChipId::size>(text)) {
    DAYMARK_TRY(const auto found, entry({*id}));
    if (found) return std::vector{*found};
  }
  Records& records = authority_.records();
  const ChipSearch search{text, ids_starting_with(text), search_limit};
  std::vector<ChipId> chips;
  DAYMARK_TRY(const std::vector<ChipRecord> enrolled, records.find_chips(search));
  std::ranges::transform(enrolled, std::back_inserter(chips), &ChipRecord::chip);
  DAYMARK_TRY(const auto requests, records.documents_of_all(DocumentKind::admission));
  for (const Document& one : requests) {
    DAYMARK_TRY(const Admission request, about(parse_admission(one.body), "admission"));
    if (is_selected(search, one.chip, request.serial)) chips.push_back(one.chip);
  }
  if (!text.contains('/')) return entries(chips);
  DAYMARK_TRY(const auto names, records.find_documents(DocumentKind::gpu_name, text, search_limit));
  for (const Document& one : names) {
    if (text_of(one.body) == text) chips.push_back(one.chip);
  }
  return entries(chips);
}

Outcome<std::vector<ChipEntry>> ChipDirectory::of_host(const std::string& host) {
  DAYMARK_TRY(const auto names, authority_.records().find_documents(DocumentKind::gpu_name,
                                                                    host + "/", search_limit));
  std::vector<ChipId> chips;
  std::ranges::transform(names, std::back_inserter(chips), &Document::chip);
  return entries(chips);
}

}  // namespace daymark::authority
