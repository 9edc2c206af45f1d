#include "daymark/authority/client/mailbox.h"

#include <algorithm>
#include <bit>

#include "daymark/authority/protocol/renewal_group.h"
#include "daymark/base/timer.h"
#include "daymark/cbor/cose.h"
#include "daymark/governor/documents.h"

namespace daymark::authority::sync {

namespace {

/// Leaves room for the subscriptions.
constexpr std::size_t statement_bytes_max = request_bytes_max / 2;

/// Ignores what changes with time and with work alone, except for a new GPU's 1st, 2nd, 4th and so
/// on up to its 32nd usage record. A new fleet would otherwise show no usage for an hour.
Result<Tag> tag_of_state(governor::Attestation claims) {
  const Digest no_nonce{};
  claims.nonce = no_nonce;
  const std::uint64_t records = std::min<std::uint64_t>(claims.ledger.size.value, 32);
  claims.ledger = {};
  claims.ledger.size.value = std::bit_floor(records);
  claims.clock.earliest = claims.clock.latest = {};
  claims.counter = claims.refusals = claims.time_count = 0;
  governor::DocumentScratch space{};
  DAYMARK_TRY(const ByteView written, governor::write_attestation(claims, space));
  return tag_of(written);
}

bool has_many(Kind kind) {
  return kind == Kind::receipt || kind == Kind::summary;
}

Result<void> result_of(Errc error) {
  return error == Errc{} ? ok() : fail(error);
}

Result<std::vector<governor::OrderParts>> orders_in(const Response& response,
                                                    const OrderNews& news) {
  DAYMARK_CHECK(result_of(news.error));
  std::vector<governor::OrderParts> out;
  out.reserve(news.orders.size());
  for (const std::size_t index : news.orders)
    out.push_back(response.orders[index]);
  return out;
}

Result<std::optional<governor::LeafParts>> leaf_in(const Response& response, const LeafNews& news) {
  DAYMARK_CHECK(result_of(news.error));
  if (!news.leaf) return std::nullopt;
  return governor::LeafParts{response.orders[news.leaf->order], news.leaf->leaf, news.leaf->index,
                             news.leaf->path};
}

/// When an answered statement is sent again, if at all. An open request is repeated in case the
/// authority has lost it without the host noticing.
std::optional<Millis> repeat_period(Kind kind, const Verdict& verdict, Millis after_refusal) {
  if (kind == Kind::summary) return std::nullopt;
  if (kind == Kind::ranging && verdict.error != errc::authority_rate) return std::nullopt;
  if (verdict.error != Errc{} || verdict.finding != Errc{}) return after_refusal;
  return kind == Kind::renewal ? std::optional(attestation_period) : std::nullopt;
}

void set_open_request(std::optional<Subscription>& subscription, ByteView request) {
  const Digest hash = request.empty() ? Digest{} : order::request_hash(request);
  if (subscription && std::exchange(subscription->request, hash) != hash) subscription->batch = 0;
}

}  // namespace

Result<std::vector<governor::OrderParts>> Mailbox::orders_for(const ChipId& chip,
                                                              const Digest& charter) {
  Gpu& gpu = gpus_[chip];
  gpu.wants_orders = true;
  if (!gpu.subscription || gpu.subscription->charter != charter) {
    gpu.subscription = {chip, charter};
    gpu.orders.emplace();
    has_changes_ = true;
  }
  return gpu.orders;
}

std::optional<Tag> Mailbox::awaited_enrolment(const ChipId& chip) {
  const auto orders = orders_for(chip, {});
  const Tag& tag = gpus_[chip].subscription->orders;
  const bool waits =
      tag == Tag{} || (!orders && orders.error().code == errc::authority_chip_unknown);
  return waits ? std::optional(tag) : std::nullopt;
}

std::vector<AppealParts> Mailbox::appeals(const Digest& suspension) {
  const auto [known, is_new] = suspensions_.try_emplace(suspension);
  has_changes_ = has_changes_ || is_new;
  known->second.is_wanted = true;
  return known->second.appeals;
}

Result<std::optional<governor::LeafParts>> Mailbox::leaf(const ChipId& chip) {
  Gpu& gpu = gpus_[chip];
  gpu.wants_leaf = true;
  return gpu.leaf;
}

std::vector<Mailbox::Item>::iterator Mailbox::find(Gpu& gpu, Kind kind, ByteView body) {
  return std::ranges::find_if(gpu.items, [&](const Item& item) {
    return item.kind == kind && (!has_many(kind) || equal(item.body, body));
  });
}

void Mailbox::queue(Item& item) {
  item.is_queued = true;
  has_changes_ = true;
}

Mailbox::Item& Mailbox::put(Gpu& gpu, Kind kind, ByteView body) {
  const auto known = find(gpu, kind, body);
  Item& item = known == gpu.items.end() ? gpu.items.emplace_back(Item{kind}) : *known;
  if (equal(item.body, body)) return item;
  item.body.assign(body.begin(), body.end());
  queue(item);
  return item;
}

Result<void> Mailbox::post_renewal(ByteView request) {
  DAYMARK_TRY(const ChipId chip, requesting_chip(request));
  Gpu& gpu = gpus_[chip];
  gpu.wants_leaf = true;
  return result_of(put(gpu, Kind::renewal, request).verdict.error);
}

Result<void> Mailbox::post_receipt(ByteView receipt) {
  DAYMARK_TRY(const cbor::Sign1 message, cbor::parse_sign1(receipt));
  DAYMARK_TRY(const auto claims, governor::parse_order_receipt(message.payload));
  Gpu& gpu = gpus_[claims.chip];
  const Item& item = put(gpu, Kind::receipt, receipt);
  DAYMARK_CHECK(result_of(item.verdict.error));
  if (item.is_queued) return fail(still_queued);
  gpu.items.erase(find(gpu, Kind::receipt, receipt));
  return ok();
}

Result<bool> Mailbox::post_attestation(ByteView attestation, UnixMillis now) {
  DAYMARK_TRY(const cbor::Sign1 message, cbor::parse_sign1(attestation));
  DAYMARK_TRY(const auto claims, governor::parse_attestation(message.payload));
  DAYMARK_TRY(const Tag state, tag_of_state(claims));
  Gpu& gpu = gpus_[crypto::chip_id(claims.chip)];
  if (state != gpu.attested || has_elapsed(attestation_period, gpu.attested_at, now)) {
    gpu.attested = state;
    gpu.attested_at = now;
    put(gpu, Kind::attestation, attestation);
    // The name goes along hourly, in case the authority has lost it without the host noticing.
    const auto name = find(gpu, Kind::name);
    if (name != gpu.items.end() &&
        has_elapsed(attestation_period + -minutes(1), name->answered_at, now))
      queue(*name);
  }
  const Verdict& verdict = find(gpu, Kind::attestation)->verdict;
  // One that the authority has postponed is sent again, so nothing has failed.
  if (verdict.error != errc::authority_rate) DAYMARK_CHECK(result_of(verdict.error));
  return verdict.finding == Errc{};
}

/// A bundle leaves out round trips that are newer than the attestation, so one goes along.
Result<void> Mailbox::post_ranging(const ChipId& chip, ByteView list) {
  Gpu& gpu = gpus_[chip];
  gpu.attested = {};
  return result_of(put(gpu, Kind::ranging, list).verdict.error);
}

std::optional<Verdict> Mailbox::post_summary(const ChipId& chip, ByteView summary) {
  Gpu& gpu = gpus_[chip];
  const Item& item = put(gpu, Kind::summary, summary);
  if (item.is_queued) return std::nullopt;
  const Verdict out = item.verdict;
  gpu.items.erase(find(gpu, Kind::summary, summary));
  return out;
}

void Mailbox::set_name(const ChipId& chip, std::string_view label) {
  put(gpus_[chip], Kind::name, bytes_of(label));
}

void Mailbox::end_round(UnixMillis now) {
  const auto is_renewal = [](const Item& item) { return item.kind == Kind::renewal; };
  std::erase_if(suspensions_, [](const auto& one) { return !one.second.is_wanted; });
  for (auto& [hash, suspension] : suspensions_)
    suspension.is_wanted = false;
  for (auto& [chip, gpu] : gpus_) {
    if (!std::exchange(gpu.wants_orders, false)) gpu.subscription.reset();
    if (!std::exchange(gpu.wants_leaf, false)) {
      std::erase_if(gpu.items, is_renewal);
      gpu.leaf.emplace();
    }
    for (Item& item : gpu.items) {
      const auto period = repeat_period(item.kind, item.verdict, retry_period_);
      if (period && !item.is_queued && has_elapsed(*period, item.answered_at, now)) queue(item);
    }
    const auto open = find(gpu, Kind::renewal);
    set_open_request(gpu.subscription, open == gpu.items.end() ? ByteView() : open->body);
  }
}

Request Mailbox::next_request() {
  Request out{.helpers = helpers_tag_};
  has_changes_ = false;
  std::size_t bytes = 0;
  for (const auto& [chip, gpu] : gpus_) {
    if (gpu.subscription) out.subscriptions.push_back(*gpu.subscription);
    for (const Item& item : gpu.items) {
      if (!item.is_queued) continue;
      bytes += item.body.size();
      has_changes_ = out.statements.size() == statements_max || bytes > statement_bytes_max;
      if (!has_changes_) out.statements.push_back({item.kind, chip, item.body});
    }
  }
  for (const auto& [hash, suspension] : suspensions_)
    if (suspension.appeals.empty()) out.suspensions.push_back(hash);
  return out;
}

bool Mailbox::receive_verdict(const Statement& statement, const Verdict& verdict, UnixMillis now) {
  Gpu& gpu = gpus_[statement.chip];
  const auto item = find(gpu, statement.kind, statement.body);
  if (item == gpu.items.end() || item->body != statement.body) return false;
  item->is_queued = false;
  item->answered_at = now;
  const Verdict before = std::exchange(item->verdict, verdict);
  return before.error != verdict.error || before.finding != verdict.finding ||
         (has_many(item->kind) && verdict.error == Errc{});
}

/// Null if the GPU has another charter or request than when `request` was sent.
Mailbox::Gpu* Mailbox::still_subscribed(const Request& request, const ChipId& chip) {
  const auto sent = std::ranges::find(request.subscriptions, chip, &Subscription::chip);
  if (sent == request.subscriptions.end()) return nullptr;
  Gpu& gpu = gpus_[chip];
  const bool is_same = gpu.subscription && gpu.subscription->charter == sent->charter &&
                       gpu.subscription->request == sent->request;
  return is_same ? &gpu : nullptr;
}

bool Mailbox::receive(const Request& request, Response response, UnixMillis now) {
  bool has_news = !response.order_news.empty() || !response.appeals.empty();
  for (std::size_t i = 0; i < request.statements.size(); ++i)
    has_news = receive_verdict(request.statements[i], response.verdicts[i], now) || has_news;
  for (const OrderNews& news : response.order_news) {
    Gpu* const gpu = still_subscribed(request, news.chip);
    if (gpu == nullptr) continue;
    gpu->subscription->orders = news.tag;
    gpu->orders = orders_in(response, news);
  }
  for (const LeafNews& news : response.leaf_news) {
    Gpu* const gpu = still_subscribed(request, news.chip);
    if (gpu == nullptr) continue;
    gpu->subscription->batch = news.batch;
    gpu->leaf = leaf_in(response, news);
    has_news = has_news || news.leaf || news.error != Errc{};
  }
  for (AppealNews& news : response.appeals) {
    const auto known = suspensions_.find(news.suspension);
    if (known != suspensions_.end() && known->second.appeals.size() < appeals_max)
      known->second.appeals.push_back(std::move(news.appeal));
  }
  if (response.helpers.empty()) return has_news;
  helpers_ = std::move(response.helpers);
  helpers_tag_ = tag_of(helpers_);
  return true;
}

void Mailbox::start_over() {
  has_changes_ = true;
  for (auto& [chip, gpu] : gpus_) {
    gpu.attested = {};
    if (gpu.subscription) gpu.subscription->batch = 0;
    for (Item& item : gpu.items)
      if (item.kind != Kind::ranging && !has_many(item.kind)) queue(item);
  }
}

}  // namespace daymark::authority::sync
