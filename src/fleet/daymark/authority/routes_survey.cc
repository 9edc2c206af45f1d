#include "daymark/authority/paging_internal.h"
#include "daymark/authority/routes_internal.h"
#include "daymark/cbor/cose.h"
#include "daymark/cbor/encode.h"
#include "daymark/governor/documents.h"

namespace daymark::authority::survey {

namespace {

using Row = std::vector<Byte>;

/// [[row…], next / null] over a page of chips.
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
  return joining::cbor_response(cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(2);
    writer.open_array(rows.size());
    for (const Row& row : rows)
      writer.put_raw(row);
    if (last) return writer.put_null();
    writer.put_unsigned(page.after + rows.size());
  }));
}

/// The signature was verified when the attestation came in.
template <bool WithName>
Outcome<Row> standing_row(Authority& authority, const ChipRecord& chip) {
  DAYMARK_TRY(const std::vector<Byte> stored, authority.chips().attestation(chip.chip));
  governor::Attestation claims;
  if (!stored.empty()) {
    DAYMARK_TRY(const cbor::Sign1 message, about(cbor::parse_sign1(stored), "attestation"));
    DAYMARK_TRY(claims, about(governor::parse_attestation(message.payload), "attestation"));
  }
  std::vector<Document> names;
  if (WithName) {
    DAYMARK_TRY(names, authority.records().documents(DocumentKind::gpu_name, chip.chip));
  }
  return cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(WithName ? 6 : 5);
    writer.put_bytes(chip.chip.view());
    writer.put_text(chip.model);
    writer.put_text(chip.serial);
    writer.put_unsigned(static_cast<std::uint64_t>(claims.standing));
    writer.put_integer(claims.clock.earliest.value);
    if (WithName) writer.put_text(names.empty() ? "" : text_of(names.front().body));
  });
}

/// A chip that another fleet transferred has no enrolment here.
Outcome<Row> enrolment_row(Authority& authority, const ChipRecord& chip) {
  DAYMARK_TRY(const auto stream, authority.records().stream_after({chip.chip, 0}));
  if (stream.empty() || stream.front().kind != order::OrderKind::enrol) {
    return cbor::encode([](cbor::Writer& writer) { writer.put_null(); });
  }
  DAYMARK_TRY(const HandedOrder enrolment, authority.orders().handed(stream.front()));
  return cbor::encode([&](cbor::Writer& writer) { put_message(writer, enrolment); });
}

void put_leaf_record(cbor::Writer& writer, const std::optional<LeafRecord>& record) {
  if (!record) return writer.put_null();
  writer.open_array(4);
  writer.put_bytes(record->batch);
  put_leaf_proof(writer, *record);
}

Outcome<Row> statement_row(Authority& authority, const ChipRecord& chip) {
  DAYMARK_TRY(const auto attestation, authority.chips().attestation(chip.chip));
  DAYMARK_TRY(const auto rangings, authority.chips().documents(DocumentKind::ranging, chip.chip));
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
  return joining::cbor_response(cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(chips.size());
    for (const ChipRecord& chip : chips)
      writer.put_bytes(chip.chip.view());
  }));
}

Outcome<net::HttpResponse> get_standings(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const std::uint64_t names, number_in(call, "names"));
  return rows_of(authority, call, names == 0 ? standing_row<false> : standing_row<true>);
}

Outcome<net::HttpResponse> get_enrolments(Authority& authority, const RouteCall& call) {
  return rows_of(authority, call, enrolment_row);
}

Outcome<net::HttpResponse> get_statements(Authority& authority, const RouteCall& call) {
  return rows_of(authority, call, statement_row);
}

}  // namespace daymark::authority::survey
