#include <map>

#include "daymark/authority/authority.h"
#include "daymark/authority/metering/collector.h"
#include "daymark/authority/metering/summaries.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/cbor/encode.h"
#include "daymark/ledger/errors.h"
#include "daymark/order/named.h"
#include "daymark/usage/billing/collection.h"
#include "daymark/usage/billing/commitment.h"
#include "daymark/usage/billing/ledger_head.h"

namespace daymark::authority::metering {

namespace {

/// Knows when each GPU joined and left the fleet, according to the log at the time of loading
/// (PROTOCOL §15.1). Errors: those of Records, and errc::cbor_* for a damaged order.
class Members {
 public:
  /// The authority must outlive the result.
  [[nodiscard]] static Outcome<Members> load(Authority& authority);

  /// Returns one member for each chip. Without `with_orders`, they lack their orders and names.
  [[nodiscard]] Outcome<std::vector<billing::Member>> of(std::span<const ChipRecord> chips,
                                                         bool with_orders) const;

  /// The charters up to the one that is in force.
  [[nodiscard]] static Outcome<billing::CharterLine> charter_line(Authority& authority);

 private:
  struct Departure {
    UnixMillis time;
    std::shared_ptr<const StoredOrder> order;
  };

  explicit Members(Authority& authority) : authority_(&authority) {}

  [[nodiscard]] Outcome<billing::Member> member_of(const ChipRecord& chip, bool with_orders) const;

  Authority* authority_;
  std::map<ChipId, Departure> departures_;
};

/// An order that was logged after its charter had been replaced has no proof that verifies.
Outcome<std::optional<governor::OrderParts>> provable_order(Authority& authority,
                                                            const StoredOrder& stored) {
  DAYMARK_TRY(HandedOrder handed, authority.orders().handed(stored));
  if (handed.proof.empty()) return std::nullopt;
  return governor::OrderParts{std::move(handed.envelope), std::move(handed.proof), handed.salt,
                              std::move(handed.content)};
}

Outcome<Members> Members::load(Authority& authority) {
  Members out(authority);
  DAYMARK_TRY(std::vector<StoredOrder> orders, authority.records().binding_orders());
  for (StoredOrder& stored : orders) {
    const bool releases = stored.kind == order::OrderKind::release;
    if (!stored.publication || (!releases && stored.kind != order::OrderKind::transfer)) continue;
    DAYMARK_TRY(const std::unique_ptr<ParsedFile> parsed, parse_file(stored.file));
    DAYMARK_TRY(const auto targets,
                about(order::named_targets(stored.kind, parsed->file.content), "order"));
    const UnixMillis time = releases ? stored.publication->logged_at : stored.publication->binds_at;
    const Departure departure{time, std::make_shared<StoredOrder>(std::move(stored))};
    for (const order::Target& target : targets) {
      Departure& first = out.departures_.try_emplace(target.chip, departure).first->second;
      if (time < first.time) first = departure;
    }
  }
  return out;
}

Outcome<billing::Member> Members::member_of(const ChipRecord& chip, bool with_orders) const {
  billing::Member out{chip.key, {}, chip.model, {}, {}};
  DAYMARK_TRY(const auto first, authority_->records().order_at({chip.chip, 1}));
  if (first && first->kind == order::OrderKind::enrol && first->publication) {
    out.joined = first->publication->logged_at;
    if (with_orders) {
      DAYMARK_TRY(out.enrolment, provable_order(*authority_, *first));
    }
  }
  const auto departure = departures_.find(chip.chip);
  if (departure == departures_.end()) return out;
  out.left = departure->second.time;
  if (with_orders) {
    DAYMARK_TRY(out.departure, provable_order(*authority_, *departure->second.order));
  }
  return out;
}

Outcome<std::vector<billing::Member>> Members::of(std::span<const ChipRecord> chips,
                                                  bool with_orders) const {
  std::vector<ChipId> ids;
  if (with_orders) std::ranges::transform(chips, std::back_inserter(ids), &ChipRecord::chip);
  DAYMARK_TRY(const auto documents,
              authority_->records().documents_among(DocumentKind::gpu_name, ids));
  std::map<ChipId, std::string_view> names;
  for (const Document& name : documents)
    names[name.chip] = text_of(name.body);
  std::vector<billing::Member> out;
  for (const ChipRecord& chip : chips) {
    DAYMARK_TRY(out.emplace_back(), member_of(chip, with_orders));
    out.back().name = names[chip.chip];
  }
  return out;
}

Outcome<billing::CharterLine> Members::charter_line(Authority& authority) {
  const auto links = links_until(authority.orders().charters(), authority.clock().now());
  billing::CharterLine out{links.front()->charter.encoded, {}};
  for (const CharterLink* const link : links.subspan(1)) {
    DAYMARK_TRY(const auto stored, authority.records().order(link->amendment.order));
    if (!stored) return refuse(errc::authority_not_found, "amendment");
    DAYMARK_TRY(auto amendment, provable_order(authority, *stored));
    if (!amendment) return refuse(errc::authority_not_found, "amendment");
    out.amendments.push_back(*std::move(amendment));
  }
  return out;
}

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
  return json_response(out);
}

Outcome<net::HttpResponse> get_collection(Authority& authority, const RouteCall& /*call*/) {
  DAYMARK_TRY(const std::vector<Byte> stored, stored_collection(authority.records()));
  return cbor_response(stored);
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
  return cbor_response(cbor::encode([&](cbor::Writer& out) {
    out.open_array(2);
    out.put_integer(now.value);
    out.put_bytes(charters);
  }));
}

Outcome<net::HttpResponse> post_summaries(Authority& authority, const RouteCall& call) {
  constexpr std::size_t page_bytes = std::size_t{8} << 20U;
  DAYMARK_TRY(const billing::Scope scope, scope_in(authority, call));
  DAYMARK_TRY(const std::uint64_t after, number_in(call, "after"));
  net::HttpResponse out = cbor_response({});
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
  return cbor_response(stored.empty() ? ByteView() : ByteView(stored.front().body));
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
  return cbor_response(entry);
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

// GET /usage/hours adds up the stored summaries by hour. It needs no usage key.

namespace {

struct HourSum {
  billing::Use use;
  Millis longest;  ///< The most that one GPU was metered.
};

struct HourSums {
  std::map<UnixMillis, HourSum> hours;  ///< By their start.
  UnixMillis until;                     ///< The end of the latest share.
};

Result<void> add_summary_hours(ByteView encoded, HourSums& out) {
  DAYMARK_TRY(const billing::Upload upload, billing::parse_upload(encoded));
  const billing::Day day = upload.head.head.day;
  DAYMARK_TRY(const billing::Hours parsed,
              billing::parse_hours(upload.hours, day, upload.labels.size()));
  for (std::size_t hour = 0; hour < parsed.size(); ++hour) {
    const billing::TimeRange time = billing::range_of_hour(day, hour);
    if (parsed.at(hour).shares.empty()) continue;
    HourSum& sum = out.hours[time.start];
    sum.longest = std::max(sum.longest, upload.head.head.metered_within(time));
    for (const billing::Share& share : parsed.at(hour).shares) {
      sum.use.add(share.use);
      out.until = std::max(out.until, share.time.end);
    }
  }
  return ok();
}

/// A page reads about this many summaries.
Outcome<Page> hours_page(const RouteCall& call, std::uint64_t day_count) {
  constexpr std::uint64_t summaries_max = 5000;
  DAYMARK_TRY(const std::uint64_t after, number_in(call, "after"));
  return Page{after, summaries_max / day_count};
}

Outcome<std::vector<ChipRecord>> gpus_asked_for(Records& records, const RouteCall& call,
                                                const Page& page) {
  const std::string text(net::query_value(call.request->query, "chip").value_or(""));
  if (text.empty()) return records.chips_page(page);
  DAYMARK_TRY(const auto id, about(from_hex_fixed<ChipId::size>(text), "chip"));
  DAYMARK_TRY(std::optional<ChipRecord> found, records.chip(ChipId{id}));
  if (!found) return refuse(errc::authority_not_found, text);
  return std::vector{*std::move(found)};
}

}  // namespace

Outcome<net::HttpResponse> get_hours(Authority& authority, const RouteCall& call) {
  constexpr std::uint64_t days_max = 32;
  DAYMARK_TRY(const std::uint64_t asked, number_in(call, "days", "2"));
  const std::uint64_t day_count = std::clamp<std::uint64_t>(asked, 1, days_max);
  DAYMARK_TRY(const Page page, hours_page(call, day_count));
  DAYMARK_TRY(const auto gpus, gpus_asked_for(authority.records(), call, page));
  const billing::Day today = billing::day_of(authority.clock().now());
  const billing::Day first = today + 1 - static_cast<billing::Day>(day_count);
  HourSums sums;
  for (const ChipRecord& gpu : gpus) {
    DAYMARK_TRY(const auto stored, stored_summaries(authority.records(), gpu.chip, first, today));
    for (const Document& day : stored)
      DAYMARK_CHECK(about(add_summary_hours(day.body, sums), "usage summary"));
  }
  nlohmann::ordered_json out{{"items", nlohmann::ordered_json::array()},
                             {"until", to_rfc3339(sums.until)},
                             {"next", nullptr}};
  DAYMARK_TRY(const std::vector<Byte> setting, stored_collection(authority.records()));
  const Result<billing::Collection> collection = billing::parse_collection(setting);
  out["collecting"] = collection && collection->reader;
  if (gpus.size() == page.limit) out["next"] = std::to_string(page.after + page.limit);
  for (const auto& [start, sum] : sums.hours) {
    const billing::Use& use = sum.use;
    out["items"].push_back({{"start", to_rfc3339(start)},
                            {"gpu_ms", use.held.value},
                            {"longest_ms", sum.longest.value},
                            {"joules", use.joules},
                            {"known_ms", use.activity.known.value},
                            {"busy_ms", use.activity.busy.value}});
  }
  return json_response(out);
}

namespace {

using UsageJson = nlohmann::ordered_json;

/// Leaves out the intervals that would look like a drop in usage: those that some GPUs have yet to
/// report, and the first, during which the history began.
UsageJson series_json(const metering::History& history, std::size_t index) {
  const Millis step = metering::history_steps[index];
  const auto& series = history.series[index];
  UsageJson intervals = UsageJson::array();
  for (const auto& [start, amounts] : series) {
    if (start == series.begin()->first || start + step > history.complete_until) continue;
    intervals.push_back({{"start", to_rfc3339(start)},
                         {"gpu_ms", amounts.gpu_millis},
                         {"joules", amounts.joules},
                         {"teraops_low", amounts.ops_low},
                         {"teraops_high", amounts.ops_high},
                         {"teraops_peak", amounts.ops_peak}});
  }
  return {{"step_s", step.value / 1000}, {"intervals", std::move(intervals)}};
}

}  // namespace

Outcome<net::HttpResponse> get_usage(Authority& authority, const RouteCall& call) {
  constexpr std::uint64_t usage_page_max = 2500;
  Page page;
  DAYMARK_TRY(page.after, number_in(call, "after"));
  DAYMARK_TRY(page.limit, limit_of(call, usage_page_max));
  DAYMARK_TRY(const auto chips, authority.records().chips_page(page));
  DAYMARK_TRY(const auto tallies, metering::load_tallies(authority.records(), chips));
  UsageJson out{{"history", UsageJson::array()}, {"items", UsageJson::array()}, {"next", nullptr}};
  if (chips.size() == page.limit) out["next"] = std::to_string(page.after + page.limit);
  for (const auto& [chip, tally] : tallies) {
    if (!tally.is_charged || tally.lease.allowance.value == 0) continue;
    out["items"].push_back({{"chip", to_hex(chip.view())},
                            {"as_of", to_rfc3339(tally.received)},
                            {"allowance_teraops", std::to_string(tally.lease.allowance.value)},
                            {"used_teraops", std::to_string(tally.lease.used.value)},
                            {"is_upper_bound", tally.is_upper_bound}});
  }
  if (page.after == 0) {
    DAYMARK_TRY(const metering::History history, metering::load_history(authority.records()));
    for (std::size_t i = 0; i < history.series.size(); ++i)
      out["history"].push_back(series_json(history, i));
  }
  return json_response(out);
}

}  // namespace daymark::authority::metering
