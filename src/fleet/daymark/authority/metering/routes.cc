#include "daymark/authority/metering/routes.h"

#include "daymark/authority/metering/members.h"
#include "daymark/authority/metering/summaries.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/routes/paging_internal.h"
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/cbor/encode.h"
#include "daymark/ledger/errors.h"
#include "daymark/usage/billing/collection.h"
#include "daymark/usage/billing/commitment.h"

namespace daymark::authority::metering {

namespace {

Outcome<billing::Scope> scope_in(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(billing::Scope out,
              about(billing::parse_scope(bytes_of(call.request->body)), "body"));
  if (out.until <= authority.clock().now()) return out;
  return refuse(errc::ledger_interval, "body", "the period ends in the future");
}

/// Returns whether to go on to the next GPU.
using TakeGpu =
    std::function<bool(ByteView member, const billing::Member& gpu, const StoredDays& days)>;

/// A departure after a period must not change the head of that period.
void forget_later_departure(billing::Member& gpu, const usage::TimeRange& range) {
  if (gpu.left < range.end) return;
  gpu.left = {};
  gpu.departure.reset();
}

/// Walks the GPUs that were in the fleet during `range`, from the slot `after`. Returns the slot at
/// which to continue, or nothing at the end.
Outcome<std::optional<std::uint64_t>> each_member(Authority& authority, DocumentKind kind,
                                                  const usage::TimeRange& range,
                                                  std::uint64_t after, const TakeGpu& take) {
  constexpr std::uint64_t gpus_at_once = 64;
  DAYMARK_TRY(const Members members, Members::load(authority));
  while (true) {
    DAYMARK_TRY(const auto chips, authority.records().chips_page({after, gpus_at_once}));
    if (chips.empty()) return std::nullopt;
    DAYMARK_TRY(std::vector<billing::Member> gpus, members.of(chips, true));
    for (billing::Member& gpu : gpus) {
      ++after;
      forget_later_departure(gpu, range);
      if (gpu.in_fleet(range).empty()) continue;
      DAYMARK_TRY(const StoredDays days, stored_days(authority.records(), kind, gpu, range));
      if (!take(print_member(gpu), gpu, days)) return after;
    }
  }
}

std::vector<Byte> print_gpu_summaries(ByteView member, const StoredDays& days) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(1 + days.documents.size());
    out.put_bytes(member);
    for (const Document& day : days.documents)
      out.put_bytes(day.body);
  });
}

Document commitment_document(ByteView entry, UnixMillis now) {
  const Digest hash = crypto::sha256(entry);
  return {DocumentKind::usage_commitment,
          {},
          {hash.begin(), hash.end()},
          {entry.begin(), entry.end()},
          now};
}

}  // namespace

Outcome<net::HttpResponse> get_memberships(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const Page page, page_of(call));
  DAYMARK_TRY(auto chips, authority.records().chips_page(page));
  const std::string next = cut_page(page, chips);
  DAYMARK_TRY(const Members members, Members::load(authority));
  DAYMARK_TRY(const std::vector<billing::Member> gpus, members.of(chips, false));
  nlohmann::ordered_json out{{"items", nlohmann::ordered_json::array()}, {"next", nullptr}};
  if (!next.empty()) out["next"] = next;
  for (const billing::Member& gpu : gpus) {
    const usage::TimeRange time = gpu.in_fleet({{}, authority.clock().now()});
    out["items"].push_back({{"chip", to_hex(crypto::chip_id(gpu.key).view())},
                            {"joined", to_rfc3339(time.start)},
                            {"until", to_rfc3339(time.end)}});
  }
  return net::json_response(200, print_json(out));
}

Outcome<net::HttpResponse> get_collection(Authority& authority, const RouteCall& /*call*/) {
  DAYMARK_TRY(const std::vector<Byte> stored, stored_collection(authority.records()));
  return joining::cbor_response(stored);
}

Outcome<net::HttpResponse> post_collection(Authority& authority, const RouteCall& call) {
  const ByteView message = bytes_of(call.request->body);
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  DAYMARK_CHECK(about(billing::verify_collection(message, charter), "collection setting"));
  DAYMARK_TRY(const billing::Collection next, about(billing::parse_collection(message), "body"));
  DAYMARK_TRY(const std::vector<Byte> stored, stored_collection(authority.records()));
  const Result<billing::Collection> current = billing::parse_collection(stored);
  if (current && next.issued <= current->issued && !equal(stored, message))
    return refuse(errc::authority_document_old, "collection setting");
  DAYMARK_CHECK(authority.records().put_document({DocumentKind::usage_collection,
                                                  {},
                                                  {},
                                                  {message.begin(), message.end()},
                                                  authority.clock().now()}));
  return net::json_response(200, R"({"stored":true})");
}

Outcome<net::HttpResponse> get_charters(Authority& authority, const RouteCall& /*call*/) {
  DAYMARK_TRY(const billing::CharterLine line, Members::charter_line(authority));
  const std::vector<Byte> charters = print_charter_line(line);
  const UnixMillis now = authority.clock().now();
  return joining::cbor_response(cbor::encode([&](cbor::Writer& out) {
    out.open_array(2);
    out.put_integer(now.value);
    out.put_bytes(charters);
  }));
}

Outcome<net::HttpResponse> post_summaries(Authority& authority, const RouteCall& call) {
  constexpr std::size_t page_bytes = std::size_t{8} << 20U;
  DAYMARK_TRY(const billing::Scope scope, scope_in(authority, call));
  DAYMARK_TRY(const std::uint64_t after, number_in(call, "after"));
  net::HttpResponse out = joining::cbor_response({});
  const auto take = [&](ByteView member, const billing::Member& /*gpu*/, const StoredDays& days) {
    out.body += text_of(print_gpu_summaries(member, days));
    return out.body.size() < page_bytes;
  };
  DAYMARK_TRY(const auto next,
              each_member(authority, DocumentKind::usage_summary, scope.range(), after, take));
  out.body += text_of(cbor::encode(
      [&](cbor::Writer& writer) { next ? writer.put_unsigned(*next) : writer.put_null(); }));
  return out;
}

Outcome<net::HttpResponse> get_wrapped_key(Authority& authority, const RouteCall& /*call*/) {
  DAYMARK_TRY(const auto stored, authority.records().documents(DocumentKind::wrapped_key, {}));
  return joining::cbor_response(stored.empty() ? ByteView() : ByteView(stored.front().body));
}

Outcome<net::HttpResponse> post_wrapped_key(Authority& authority, const RouteCall& call) {
  const ByteView body = bytes_of(call.request->body);
  cbor::Reader in(body);
  DAYMARK_CHECK(about(in.read_array_of_bytes<sizeof(crypto::ExchangeSecretKey)>(), "body"));
  DAYMARK_CHECK(about(in.expect_end(), "body"));
  DAYMARK_CHECK(authority.records().put_document(
      {DocumentKind::wrapped_key, {}, {}, {body.begin(), body.end()}, authority.clock().now()}));
  return net::json_response(200, R"({"stored":true})");
}

Outcome<net::HttpResponse> post_head(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const billing::Scope scope, scope_in(authority, call));
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  billing::LedgerHead head;
  billing::Coverage coverage;
  const auto take = [&](ByteView member, const billing::Member& gpu, const StoredDays& days) {
    head.add(gpu_hash(member, days.heads));
    coverage.add(coverage_of(gpu, days.heads, scope));
    return true;
  };
  DAYMARK_CHECK(each_member(authority, DocumentKind::usage_head, scope.range(), 0, take));
  const Digest& first = authority.orders().charters().links().front()->charter.hash;
  const std::vector<Byte> entry =
      billing::print_commitment({charter.fleet, scope.range(), head.root(first, scope, coverage)});
  DAYMARK_CHECK(
      authority.records().put_document(commitment_document(entry, authority.clock().now())));
  return joining::cbor_response(entry);
}

Outcome<net::HttpResponse> post_commitment(Authority& authority, const RouteCall& call) {
  const ByteView entry = bytes_of(call.request->body);
  const Document wanted = commitment_document(entry, {});
  DAYMARK_TRY(const auto computed, authority.records().documents_in(
                                       {wanted.kind, {}, wanted.subject, wanted.subject, 1}));
  if (computed.empty()) return refuse(errc::authority_not_found, "ledger head");
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  Publisher& publisher = authority.publisher();
  DAYMARK_TRY(const LeafIndex index, publisher.append_once(entry));
  DAYMARK_TRY(const std::string checkpoint, publisher.cosigned_checkpoint(charter));
  DAYMARK_TRY(std::string proof, publisher.prove(index, checkpoint));
  DAYMARK_CHECK(about(billing::verify_committed(entry, proof, charter), "ledger head"));
  return net::HttpResponse{.body = std::move(proof), .headers = {}};
}

}  // namespace daymark::authority::metering
