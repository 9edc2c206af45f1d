#include "daymark/authority/routes/routes.h"

#include <algorithm>
#include <array>

#include "daymark/authority/forecast/routes.h"
#include "daymark/authority/gpus/chip_directory.h"
#include "daymark/authority/orders/order_check.h"
#include "daymark/authority/orders/order_streams.h"
#include "daymark/authority/protocol/answers.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/protocol/fence_terms.h"
#include "daymark/authority/protocol/proposal.h"
#include "daymark/authority/protocol/renewal_group.h"
#include "daymark/authority/protocol/sync_message.h"
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/authority/routes/views.h"
#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/cbor/items.h"
#include "daymark/net/errors.h"
#include "daymark/order/errors.h"
#include "daymark/tlog/errors.h"
#include "daymark/usage/billing/ledger_head.h"

namespace daymark::authority {

namespace {

using net::HttpResponse;
using RouteJson = nlohmann::ordered_json;

/// Most items of one answer.
constexpr std::uint64_t feed_page_max = 256;

template <std::size_t N>
Outcome<ByteArray<N>> hex_argument(std::string_view text) {
  return about(from_hex_fixed<N>(text), std::string(text));
}

Outcome<ChipId> chip_argument(std::string_view text) {
  DAYMARK_TRY(const ByteArray<16> bytes, hex_argument<16>(text));
  return ChipId{bytes};
}

ByteView body_of(const RouteCall& call) {
  return bytes_of(call.request->body);
}

/// PROTOCOL §12.7: a credential speaks for its one chip or its host's chips, unless it is for any.
Outcome<void> check_chip(Authority& authority, const RouteCall& call, const ChipId& chip) {
  if (!call.caller.purpose) return call.caller.check_chip(chip);
  DAYMARK_TRY(const std::string host, authority.admissions().sponsor_of(chip));
  if (host == call.caller.grant) return {};
  return refuse(errc::authority_chip_denied, to_hex(chip.view()));
}

/// The chip in the route's path.
Outcome<ChipId> allowed_chip(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const ChipId chip, chip_argument(call.arguments[0]));
  DAYMARK_CHECK(check_chip(authority, call, chip));
  return chip;
}

/// The same for the records of a chip, which a credential for any chip has never been able to read.
Outcome<ChipId> readable_chip(Authority& authority, const RouteCall& call) {
  if (call.caller.role == Role::agent && !call.caller.chip) {
    return refuse(errc::authority_role_denied, call.request->path,
                  "the credential is for an agent of any GPU, not of one specific GPU");
  }
  return allowed_chip(authority, call);
}

/// [fleet, own], or null.
void put_position(cbor::Writer& writer, const std::optional<FeedPosition>& position) {
  if (!position) return writer.put_null();
  writer.open_array(2);
  writer.put_unsigned(position->fleet_seq);
  writer.put_unsigned(position->own_seq);
}

Outcome<StoredOrder> stored_order(Authority& authority, std::string_view hash) {
  DAYMARK_TRY(const Digest digest, hex_argument<32>(hash));
  DAYMARK_TRY(const auto found, authority.records().order(digest));
  if (!found) return refuse(errc::authority_not_found, std::string(hash));
  return *found;
}

Outcome<ChipFacts> facts_of(Authority& authority, ChipDirectory& directory,
                            const ChipRecord& chip) {
  ChipFacts out;
  out.chip = chip;
  DAYMARK_TRY(out.own, authority.records().head(chip.chip));
  DAYMARK_TRY(out.leaf, authority.leaves().newest(chip));
  DAYMARK_TRY(out.attestation, authority.chips().attestation(chip.chip));
  DAYMARK_TRY(out.details, directory.details(chip.chip));
  return out;
}

Outcome<HttpResponse> get_charter(Authority& authority, const RouteCall& call) {
  const std::optional<std::string> asked = net::query_value(call.request->query, "hash");
  if (!asked) return cbor_response(authority.orders().charter_bytes());
  const CharterChain& charters = authority.orders().charters();
  if (*asked == "first") return cbor_response(charters.links().front()->charter.encoded);
  DAYMARK_TRY(const Digest hash, hex_argument<32>(*asked));
  const DatedCharter* const found = charters.find(hash);
  return cbor_response(found == nullptr ? authority.orders().charter_bytes() : found->encoded);
}

Outcome<HttpResponse> post_order(Authority& authority, const RouteCall& call) {
  DAYMARK_CHECK(forecast::check_submitted(authority, body_of(call)));
  DAYMARK_TRY(const Acceptance accepted, authority.orders().submit(body_of(call)));
  if (accepted.is_restoration) authority.issues().hurry();
  RouteJson out{{"hash", to_hex(accepted.hash)},
                {"kind", order::name_of(accepted.kind)},
                {"index", nullptr},
                {"logged_at", nullptr},
                {"binds_at", nullptr},
                {"follows", accepted.follows}};
  if (accepted.publication) {
    const PublishTimes& times = authority.publisher().times();
    out["index"] = accepted.publication->index.value;
    out["logged_at"] = to_rfc3339(accepted.publication->logged_at);
    out["binds_at"] = to_rfc3339(accepted.publication->binds_at);
    out["steps_us"] = {
        {"append", times.append_us}, {"sign", times.sign_us}, {"cosign", times.cosign_us}};
  }
  return json_response(out);
}

Outcome<HttpResponse> get_orders(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  DAYMARK_TRY(const Page page, page_of(call));
  DAYMARK_TRY(auto orders, authority.records().orders_page(page));
  const std::string next = cut_page(page, orders);
  DAYMARK_TRY(std::string text, orders_view(orders, charter, next, &authority.orders().charters()));
  return net::json_response(200, std::move(text));
}

/// The public orders that confirm a suspension after an appeal.
Outcome<std::vector<StoredOrder>> confirmations_of(Authority& authority, const OrderFacts& facts) {
  std::vector<StoredOrder> out;
  for (const auto& entry : authority.orders().history().confirmations(facts.appeals)) {
    DAYMARK_TRY(auto stored, authority.records().order(entry.parsed->order.hash));
    if (stored) out.push_back(*std::move(stored));
  }
  return out;
}

Outcome<HttpResponse> get_order(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  OrderFacts facts;
  DAYMARK_TRY(facts.order, stored_order(authority, call.arguments[0]));
  DAYMARK_TRY(facts.appeals, authority.records().appeals(facts.order.hash));
  DAYMARK_TRY(facts.confirmations, confirmations_of(authority, facts));
  DAYMARK_CHECK(forecast::add_outcome(authority, facts));
  DAYMARK_TRY(std::string text, order_view(facts, charter, &authority.orders().charters()));
  return net::json_response(200, std::move(text));
}

Outcome<HttpResponse> get_order_appeals(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const Digest hash, hex_argument<32>(call.arguments[0]));
  DAYMARK_TRY(const auto appeals, authority.records().appeals(hash));
  return cbor_response(cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(appeals.size());
    for (const StoredAppeal& appeal : appeals) {
      writer.open_array(2);
      writer.put_bytes(appeal.envelope);
      writer.put_text(appeal.proof);
    }
  }));
}

Outcome<HttpResponse> appeal_response(Authority& authority, const StoredAppeal& appeal) {
  const DatedCharter& then = authority.orders().charters().in_force(appeal.logged_at);
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(then.encoded), "charter"));
  return json_response({{"hash", to_hex(appeal.hash)},
                        {"order", to_hex(appeal.order)},
                        {"index", appeal.index.value},
                        {"logged_at", to_rfc3339(appeal.logged_at)},
                        {"term", to_rfc3339(appeal.logged_at + charter.bounds.appeal)}});
}

Outcome<HttpResponse> post_appeal(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const StoredAppeal appeal, authority.appeals().submit(body_of(call)));
  return appeal_response(authority, appeal);
}

Outcome<HttpResponse> get_appeal(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const Digest hash, hex_argument<32>(call.arguments[0]));
  DAYMARK_TRY(const std::vector<StoredAppeal> all, authority.records().all_appeals());
  const auto found = std::ranges::find(all, hash, &StoredAppeal::hash);
  if (found == all.end()) return refuse(errc::authority_not_found, to_hex(hash));
  return appeal_response(authority, *found);
}

Outcome<HttpResponse> get_findings(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const Page page, page_of(call));
  DAYMARK_TRY(auto findings, authority.records().findings_page(page));
  const std::string next = cut_page(page, findings);
  DAYMARK_TRY(std::string text, findings_view(findings, next));
  return net::json_response(200, std::move(text));
}

/// An agent may read the orders that its GPU has signed a receipt for. A restore can lose receipts,
/// so it may also read what its feed offers: public orders for that GPU or for the whole fleet.
Outcome<void> check_order_access(Authority& authority, const RouteCall& call, const Digest& order) {
  if (call.caller.role != Role::agent) return {};
  const auto denied = [&] {
    return refuse(errc::authority_role_denied, call.request->path, "agent");
  };
  const auto chip = chip_argument(net::query_value(call.request->query, "chip").value_or(""));
  if (!call.caller.chip || !chip) return denied();
  DAYMARK_CHECK(check_chip(authority, call, *chip));
  DAYMARK_TRY(const auto receipts, authority.records().documents(DocumentKind::receipt, *chip));
  const auto is_it = [&](const Document& receipt) { return equal(receipt.subject, order); };
  if (std::ranges::any_of(receipts, is_it)) return {};
  DAYMARK_TRY(const auto stored, authority.records().order(order));
  if (!stored || !stored->publication) return denied();
  DAYMARK_TRY(const auto parsed, parse_file(stored->file));
  DAYMARK_TRY(const auto places,
              about(stated_places(parsed->order, parsed->file.content), "order"));
  const auto applies = [&](const StatedPlace& one) { return one.at.chip.value_or(*chip) == *chip; };
  return std::ranges::any_of(places, applies) ? Outcome<void>{} : denied();
}

Outcome<HttpResponse> get_message(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const Digest hash, hex_argument<32>(call.arguments[0]));
  DAYMARK_CHECK(check_order_access(authority, call, hash));
  DAYMARK_TRY(const StoredOrder stored, stored_order(authority, call.arguments[0]));
  DAYMARK_TRY(const HandedOrder order, authority.orders().handed(stored));
  return cbor_response(cbor::encode([&](cbor::Writer& writer) { put_message(writer, order); }));
}

/// What counts for a chip that holds this charter; in one page, for it never is much.
Outcome<FeedPage> due_page(Authority& authority, const ChipId& chip, std::string_view charter) {
  Holding holding{chip, {}};
  DAYMARK_TRY(holding.charter, hex_argument<32>(charter));
  FeedPage out;
  DAYMARK_TRY(out.orders, authority.orders().orders_for(holding));
  return out;
}

HttpResponse feed_response(const FeedPage& page) {
  return cbor_response(cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(2);
    cbor::put_list(writer, page.orders, put_message);
    put_position(writer, page.next);
  }));
}

Outcome<HttpResponse> get_feed(Authority& authority, const RouteCall& call) {
  const auto chip_text = net::query_value(call.request->query, "chip").value_or("");
  DAYMARK_TRY(const ChipId chip, chip_argument(chip_text));
  DAYMARK_CHECK(check_chip(authority, call, chip));
  if (const auto charter = net::query_value(call.request->query, "charter")) {
    DAYMARK_TRY(const FeedPage due, due_page(authority, chip, *charter));
    return feed_response(due);
  }
  FeedQuery query{.chip = chip};
  DAYMARK_TRY(query.fleet_seq, number_in(call, "fleet"));
  DAYMARK_TRY(query.own_seq, number_in(call, "own"));
  DAYMARK_TRY(query.limit, limit_of(call, feed_page_max));
  DAYMARK_TRY(const FeedPage page, authority.orders().feed_page(query));
  return feed_response(page);
}

/// A site's relay brings what many chips signed: it speaks for none of them.
Outcome<HttpResponse> post_renewal_group(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const auto requests, about(parse_renewal_group(body_of(call)), "requests"));
  DAYMARK_TRY(const auto verdicts, authority.renewals().take(requests));
  return cbor_response(print_renewal_answer(verdicts));
}

HttpResponse draft_answer(const BatchDraft& draft) {
  return cbor_response(cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(3);
    writer.put_bytes(draft.order_file);
    writer.put_bytes(draft.content.root);
    writer.put_unsigned(draft.content.leaves);
  }));
}

Outcome<HttpResponse> post_batch(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const BatchDraft draft, authority.batches().draft(call.request->body));
  return draft_answer(draft);
}

Outcome<HttpResponse> get_open_draft(Authority& authority, const RouteCall& call) {
  const std::optional<BatchDraft>& open = authority.issues().open();
  if (!open) return refuse(errc::authority_not_found, call.request->path);
  return draft_answer(*open);
}

Outcome<HttpResponse> post_open_draft(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const GatheredSignatures gathered, authority.issues().add(body_of(call)));
  return json_response(
      {{"signatures", gathered.signatures}, {"accepted", gathered.accepted.has_value()}});
}

/// Operators and signers see drafts; to others a batch is there once its order is public.
Outcome<void> check_shown(Authority& authority, const RouteCall& call, const Digest& root) {
  if (call.caller.role != Role::auditor) return {};
  DAYMARK_TRY(const auto issued, authority.records().batch(root));
  const bool shown = issued && issued->is_public;
  return shown ? Outcome<void>{} : refuse(errc::authority_not_found, to_hex(root));
}

Outcome<HttpResponse> get_batch_leaves(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const Digest root, hex_argument<32>(call.arguments[0]));
  DAYMARK_CHECK(check_shown(authority, call, root));
  Page page;
  DAYMARK_TRY(page.after, number_in(call, "after"));
  DAYMARK_TRY(page.limit, limit_of(call, leaf_page_max));
  DAYMARK_TRY(const LeafPage found, authority.leaves().page(root, page));
  return cbor_response(cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(2);
    put_leaf_list(writer, found.leaves);
    if (!found.next) return writer.put_null();
    writer.put_unsigned(*found.next);
  }));
}

Outcome<HttpResponse> leaf_response(Authority& authority, const LeafRecord& leaf) {
  DAYMARK_TRY(const StoredOrder batch, stored_order(authority, to_hex(leaf.batch)));
  DAYMARK_TRY(const HandedOrder order, authority.orders().handed(batch));
  return cbor_response(cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(4);
    put_message(writer, order);
    put_leaf_proof(writer, leaf);
  }));
}

/// The chip whose leaf is asked for, by its own agent or by somebody who reads all.
Outcome<ChipRecord> leaf_chip(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const ChipId id, allowed_chip(authority, call));
  return authority.chips().chip(id);
}

Outcome<HttpResponse> get_leaf(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const ChipRecord chip, leaf_chip(authority, call));
  DAYMARK_TRY(const auto leaf, authority.leaves().newest(chip));
  if (!leaf) return refuse(errc::authority_not_found, std::string(call.arguments[0]));
  return leaf_response(authority, *leaf);
}

/// A former leaf: what a chip holds while a newer one is on its way.
Outcome<HttpResponse> get_former_leaf(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const ChipRecord chip, leaf_chip(authority, call));
  DAYMARK_TRY(const std::uint64_t licence, number_in(call.arguments[1], "licence"));
  DAYMARK_TRY(const auto leaf, authority.leaves().former(chip, licence));
  if (!leaf) return refuse(errc::authority_not_found, std::string(call.request->path));
  return leaf_response(authority, *leaf);
}

Outcome<HttpResponse> get_future(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const ChipId chip, readable_chip(authority, call));
  return forecast::future_response(authority, chip);
}

Outcome<HttpResponse> post_verdict(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const auto document, about(parse_json(call.request->body), "verdict"));
  const Result<std::string> named = required_text_field(document, "chip");
  if (!named) return refuse(errc::json_malformed, "verdict", "chip");
  DAYMARK_TRY(const ChipId chip, chip_argument(*named));
  DAYMARK_CHECK(authority.chips().take_verdict(chip, body_of(call)));
  return json_response({{"stored", true}});
}

Outcome<HttpResponse> post_chip(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const Handover handover, about(parse_handover(body_of(call)), "body"));
  DAYMARK_TRY(const order::Charter former,
              about(order::parse_charter(handover.charter), "charter"));
  DAYMARK_TRY(const ChipRecord chip, authority.orders().take_in(handover.transfer, former));
  return json_response({{"chip", to_hex(chip.chip.view())}, {"slot", chip.slot}});
}

Outcome<HttpResponse> get_chips(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const Page page, page_of(call));
  DAYMARK_TRY(auto chips, authority.records().chips_page(page));
  const std::string next = cut_page(page, chips);
  std::vector<ChipFacts> all;
  ChipDirectory directory(authority);
  for (const ChipRecord& chip : chips) {
    DAYMARK_TRY(all.emplace_back(), facts_of(authority, directory, chip));
  }
  DAYMARK_TRY(std::string text, chips_view(all, next));
  return net::json_response(200, std::move(text));
}

Outcome<HttpResponse> get_chip(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  DAYMARK_TRY(const ChipId id, chip_argument(call.arguments[0]));
  DAYMARK_TRY(const ChipRecord chip, authority.chips().chip(id));
  ChipDirectory directory(authority);
  DAYMARK_TRY(ChipFacts facts, facts_of(authority, directory, chip));
  DAYMARK_TRY(facts.orders, authority.records().stream_after({id, 0}));
  DAYMARK_TRY(const auto verdicts, authority.records().documents(DocumentKind::verdict, id));
  for (const Document& verdict : verdicts)
    facts.verdict_json.emplace_back(text_of(verdict.body));
  DAYMARK_TRY(std::string text, chip_view(facts, charter, &authority.orders().charters()));
  return net::json_response(200, std::move(text));
}

Outcome<HttpResponse> get_attestation(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const ChipId chip, readable_chip(authority, call));
  DAYMARK_TRY(const auto bytes, authority.chips().attestation(chip));
  if (bytes.empty()) return refuse(errc::authority_not_found, std::string(call.arguments[0]));
  return cbor_response(bytes);
}

template <DocumentKind Kind>
Outcome<HttpResponse> get_documents(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const ChipId chip, readable_chip(authority, call));
  DAYMARK_TRY(const auto bytes, authority.chips().documents(Kind, chip));
  return cbor_response(bytes);
}

constexpr std::size_t statement_max = 8192;
constexpr std::size_t handover_max = 32UL << 10;
constexpr std::size_t admission_max = 16UL << 10;
constexpr std::size_t admission_group_size_max = 2UL << 20;
constexpr std::size_t ranging_max = 80UL << 10;
constexpr std::size_t verdict_max = 256UL << 10;
constexpr std::size_t amendment_check_max = terms_size_max + statement_max + statement_max;

// Who may do what. A signer is a party of the charter: it reads what orders say, and brings its own
// to the log past any operator. An operator hands in a receipt where it enrols a chip.
constexpr Roles everybody = Roles::everybody();
constexpr Roles operators = Role::fleet_operator | Role::admin;
constexpr Roles parties = operators | Role::signer;
constexpr Roles agents = Role::agent;
constexpr Roles readers = operators | Role::auditor;

constexpr ServedBy leader = ServedBy::leader;

constexpr auto table = std::to_array<Route>({
    {"GET", "/healthz", everybody, status::get_health},
    {"GET", "/readyz", operators | Role::monitor, status::get_ready},
    {"GET", "/metrics", operators | Role::monitor, status::get_metrics},
    {"GET", "/problems", agents | parties | readers | Role::monitor, status::get_problems, 0,
     leader, Exclusion::none},
    {"GET", "/charter", everybody, get_charter},
    {"GET", "/amendments/*", agents | parties | readers, joining::get_amendment},
    {"POST", "/orders", parties, post_order, order::order_file_size_max, leader},
    {"GET", "/orders", parties | readers, get_orders},
    {"GET", "/orders/*", parties | readers, get_order},
    {"GET", "/orders/*/message", agents | parties | readers, get_message},
    {"GET", "/orders/*/appeals", agents | parties | readers, get_order_appeals},
    {"POST", "/consequences", parties, forecast::post_consequences, order::order_file_size_max,
     leader},
    {"GET", "/proposals", parties, proposing::get_proposals, 0, leader},
    {"POST", "/proposals", parties, proposing::post_proposal, order::order_file_size_max, leader},
    {"POST", "/proposals/declines", parties, proposing::post_decline, decline_size_max, leader},
    {"POST", "/appeals", parties, post_appeal, statement_max, leader},
    {"GET", "/appeals/*", parties | readers, get_appeal},
    {"POST", "/findings", parties, findings::post_finding, order::finding_file_size_max, leader},
    {"GET", "/findings", parties | readers, get_findings},
    {"GET", "/findings/*", parties | readers, findings::get_finding},
    {"POST", "/sync", agents, statements::post_sync, sync::request_bytes_max},
    {"GET", "/feed", agents | readers, get_feed},
    {"POST", "/renewals", agents, statements::post_renewal, statement_max},
    {"POST", "/renewals/group", operators, post_renewal_group, renewal_group_size_max},
    {"POST", "/batches", operators, post_batch, terms_size_max, leader, Exclusion::drafts},
    {"GET", "/batches/draft", parties, get_open_draft, 0, leader},
    {"POST", "/batches/draft", parties, post_open_draft, order::order_file_size_max, leader},
    {"POST", "/batches/draft/refusal", parties, status::post_refusal, statement_max, leader},
    {"GET", "/batches/*/leaves", parties | readers, get_batch_leaves},
    {"POST", "/geofences", parties, geofencing::post_amendment, amendment_check_max, leader,
     Exclusion::drafts},
    {"GET", "/geofences/*", parties | readers, geofencing::get_zones},
    {"GET", "/limits", agents | parties | readers, status::get_limits},
    {"GET", "/leaves/*", agents | parties | readers, get_leaf},
    {"GET", "/leaves/*/*", agents | readers, get_former_leaf},
    {"POST", "/receipts", agents | operators, statements::post_receipt, statement_max},
    {"POST", "/attestations", agents, statements::post_attestation, statement_max},
    {"POST", "/ranging/*", agents, statements::post_ranging, ranging_max},
    {"POST", "/verdicts", Role::auditor, post_verdict, verdict_max},
    {"GET", "/chips", parties | readers, get_chips},
    {"POST", "/chips", operators, post_chip, handover_max, leader},
    {"GET", "/chips/*", parties | readers, get_chip},
    {"GET", "/chips/*/attestation", agents | readers, get_attestation},
    {"GET", "/chips/*/future", agents | parties | readers, get_future},
    {"GET", "/chips/*/receipts", agents | readers, get_documents<DocumentKind::receipt>},
    {"GET", "/chips/*/ranging", agents | readers, get_documents<DocumentKind::ranging>},
    {"GET", "/names", agents | parties | readers, chips::get_names},
    {"POST", "/names", agents, chips::post_names, admission_max},
    {"GET", "/denials", parties | readers, chips::get_denials},
    {"GET", "/denials/*", parties | readers, chips::get_denial},
    {"POST", "/denials", parties, chips::post_denial, order::finding_file_size_max, leader},
    {"POST", "/restorations", operators, chips::post_restoration, statement_max, leader},
    {"POST", "/retirements", parties, chips::post_retirement, statement_max, leader},
    {"GET", "/slots", parties | readers, survey::get_slots},
    {"GET", "/standings", parties | readers, survey::get_standings},
    {"GET", "/enrolments", parties | readers, survey::get_enrolments},
    {"GET", "/statements", readers, survey::get_statements},
    {"GET", "/usage", readers, metering::get_usage},
    {"GET", "/memberships", parties | readers, metering::get_memberships},
    {"GET", "/usage/collection", agents | parties | readers, metering::get_collection},
    {"POST", "/usage/collection", agents | parties, metering::post_collection, statement_max,
     leader},
    {"GET", "/usage/charters", readers, metering::get_charters},
    {"POST", "/usage/summaries", readers, metering::post_summaries, billing::scope_size_max},
    {"POST", "/usage/heads", operators, metering::post_head, billing::scope_size_max},
    {"GET", "/usage/hours", readers, metering::get_hours},
    {"GET", "/usage/wrapped-key", Role::admin, metering::get_wrapped_key},
    {"POST", "/usage/wrapped-key", Role::admin, metering::post_wrapped_key, statement_max},
    {"POST", "/usage/commitments", operators, metering::post_commitment, statement_max, leader},
    {"GET", "/grants", Role::admin, granting::get_grants},
    {"POST", "/grants", Role::admin, granting::post_grant, statement_max},
    {"POST", "/revocations", Role::admin, granting::post_revocation, statement_max},
    {"POST", "/join", Role::newcomer, joining::post_join, statement_max},
    {"GET", "/admissions", parties | readers, joining::get_admissions, 0, ServedBy::any,
     Exclusion::leader_state},
    {"POST", "/admissions", agents | parties, joining::post_admission, admission_max, leader},
    {"POST", "/admissions/group", parties, joining::post_admission_group, admission_group_size_max,
     leader},
    {"GET", "/helpers", agents | parties | readers, joining::get_helpers},
    {"GET", "/helpers/invited", parties | readers, joining::get_invited},
    {"POST", "/declines", operators, joining::post_decline, statement_max, leader},
    {"POST", "/helpers", agents | operators, joining::post_helper, statement_max, leader},
});

/// The part up to the next '/', taken off `rest`.
std::string_view take_part(std::string_view& rest) {
  const std::size_t end = std::min(rest.find('/', 1), rest.size());
  const std::string_view part = rest.substr(0, end);
  rest.remove_prefix(end);
  return part;
}

}  // namespace

std::span<const Route> routes() {
  return table;
}

std::size_t largest_body() {
  return std::ranges::max(table, {}, &Route::body_max).body_max;
}

std::optional<std::vector<std::string_view>> match(std::string_view pattern,
                                                   std::string_view path) {
  std::vector<std::string_view> arguments;
  while (!pattern.empty() && !path.empty()) {
    const std::string_view wanted = take_part(pattern);
    const std::string_view given = take_part(path);
    if (wanted == "/*" && given.size() > 1) {
      arguments.push_back(given.substr(1));
    } else if (wanted != given) {
      return std::nullopt;
    }
  }
  return pattern.empty() && path.empty() ? std::optional(arguments) : std::nullopt;
}

bool is_log_file(std::string_view path) {
  return path == "/checkpoint" || path.starts_with("/tile/");
}

}  // namespace daymark::authority
