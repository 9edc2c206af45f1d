#include <algorithm>
#include <map>

#include "daymark/authority/routes/routes_internal.h"
#include "daymark/cbor/cose.h"
#include "daymark/cbor/encode.h"
#include "daymark/governor/documents.h"

namespace daymark::authority::survey {

namespace {

using Row = std::vector<Byte>;

/// [[row…], next / null].
net::HttpResponse rows_response(const std::vector<Row>& rows, const Page& page, bool last) {
  return cbor_response(cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(2);
    writer.open_array(rows.size());
    for (const Row& row : rows)
      writer.put_raw(row);
    if (last) return writer.put_null();
    writer.put_unsigned(page.after + rows.size());
  }));
}

/// One row for each chip of a page.
Outcome<net::HttpResponse> rows_of(Authority& authority, const RouteCall& call,
                                   Outcome<Row> (*row_of)(Authority&, const ChipRecord&)) {
  DAYMARK_TRY(const Page page, page_of(call));
  DAYMARK_TRY(auto chips, authority.records().chips_page(page));
  const bool last = cut_page(page, chips).empty();
  std::vector<Row> rows;
  for (const ChipRecord& chip : chips) {
    DAYMARK_TRY(Row row, row_of(authority, chip));
    rows.push_back(std::move(row));
  }
  return rows_response(rows, page, last);
}

using DocumentBodies = std::map<ChipId, std::vector<Byte>>;

/// Reads a kind of document of which each chip has at most one.
Outcome<DocumentBodies> document_bodies(Records& records, DocumentKind kind,
                                        std::span<const ChipRecord> chips) {
  std::vector<ChipId> ids;
  std::ranges::transform(chips, std::back_inserter(ids), &ChipRecord::chip);
  DAYMARK_TRY(auto documents, records.documents_among(kind, ids));
  DocumentBodies out;
  for (Document& one : documents)
    out[one.chip] = std::move(one.body);
  return out;
}

/// The signature was verified when the attestation came in. `texts` go at the end of the row.
Outcome<Row> standing_row(const ChipRecord& chip, ByteView stored,
                          std::span<const std::string_view> texts) {
  governor::Attestation claims;
  if (!stored.empty()) {
    DAYMARK_TRY(const cbor::Sign1 message, about(cbor::parse_sign1(stored), "attestation"));
    DAYMARK_TRY(claims, about(governor::parse_attestation(message.payload), "attestation"));
  }
  return cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(5 + texts.size());
    writer.put_bytes(chip.chip.view());
    writer.put_text(chip.model);
    writer.put_text(chip.serial);
    writer.put_unsigned(static_cast<std::uint64_t>(claims.standing));
    writer.put_integer(claims.clock.earliest.value);
    for (const std::string_view text : texts)
      writer.put_text(text);
  });
}

/// A chip that another fleet transferred has no enrolment here.
Outcome<Row> enrolment_row(Authority& authority, const ChipRecord& chip) {
  DAYMARK_TRY(const auto first, authority.records().order_at({chip.chip, 1}));
  if (!first || first->kind != order::OrderKind::enrol) {
    return cbor::encode([](cbor::Writer& writer) { writer.put_null(); });
  }
  DAYMARK_TRY(const HandedOrder enrolment, authority.orders().handed(*first));
  return cbor::encode([&](cbor::Writer& writer) { put_message(writer, enrolment); });
}

void put_leaf_record(cbor::Writer& writer, const std::optional<LeafRecord>& record) {
  if (!record) return writer.put_null();
  writer.open_array(4);
  writer.put_bytes(record->batch);
  put_leaf_proof(writer, *record);
}

template <bool WithRoundTrips>
Outcome<Row> statement_row(Authority& authority, const ChipRecord& chip) {
  DAYMARK_TRY(const auto attestation, authority.chips().attestation(chip.chip));
  std::vector<Byte> rangings = cbor::encode([](cbor::Writer& writer) { writer.open_array(0); });
  if constexpr (WithRoundTrips) {
    DAYMARK_TRY(rangings, authority.chips().documents(DocumentKind::ranging, chip.chip));
  }
  DAYMARK_TRY(const auto leaf, authority.leaves().newest(chip));
  return cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(3);
    writer.put_bytes(attestation);
    writer.put_raw(rangings);
    put_leaf_record(writer, leaf);
  });
}

}  // namespace

Outcome<net::HttpResponse> get_slots(Authority& authority, const RouteCall& call) {
  Page page;
  DAYMARK_TRY(page.after, number_in(call, "after"));
  DAYMARK_TRY(page.limit, limit_of(call, leaf_page_max));
  DAYMARK_TRY(const auto chips, authority.records().chips_page(page));
  return cbor_response(cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(chips.size());
    for (const ChipRecord& chip : chips)
      writer.put_bytes(chip.chip.view());
  }));
}

Outcome<net::HttpResponse> get_standings(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const std::uint64_t with_names, number_in(call, "names"));
  DAYMARK_TRY(const std::uint64_t with_gates, number_in(call, "gates"));
  DAYMARK_TRY(Page page, page_of(call));
  if (with_names != 0) {
    constexpr std::uint64_t named_page_max = 2500;
    DAYMARK_TRY(page.limit, limit_of(call, named_page_max));
    ++page.limit;  // As in page_of, the extra chip tells whether a page follows.
  }
  Records& records = authority.records();
  DAYMARK_TRY(auto chips, records.chips_page(page));
  const bool last = cut_page(page, chips).empty();
  DAYMARK_TRY(auto attestations, document_bodies(records, DocumentKind::attestation, chips));
  DAYMARK_TRY(auto names, document_bodies(records, DocumentKind::gpu_name, chips));
  DocumentBodies gates;
  if (with_gates != 0) {
    DAYMARK_TRY(gates, document_bodies(records, DocumentKind::gate_status, chips));
  }
  std::vector<Row> rows;
  for (const ChipRecord& chip : chips) {
    std::vector<std::string_view> texts;
    if (with_names != 0) texts.push_back(text_of(names[chip.chip]));
    if (with_gates != 0) texts.push_back(text_of(gates[chip.chip]));
    DAYMARK_TRY(rows.emplace_back(), standing_row(chip, attestations[chip.chip], texts));
  }
  return rows_response(rows, page, last);
}

Outcome<net::HttpResponse> get_enrolments(Authority& authority, const RouteCall& call) {
  return rows_of(authority, call, enrolment_row);
}

Outcome<net::HttpResponse> get_statements(Authority& authority, const RouteCall& call) {
  const bool may_locate = call.caller.role != Role::signer;  // See admit_party_as_reader.
  return rows_of(authority, call, may_locate ? statement_row<true> : statement_row<false>);
}

}  // namespace daymark::authority::survey
