#include "daymark/authority/client/client.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "daymark/authority/protocol/answers.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/protocol/grants.h"
#include "daymark/authority/protocol/renewal_group.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/mutex.h"
#include "daymark/cbor/errors.h"
#include "daymark/cbor/items.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/http_client.h"
#include "daymark/net/http/http_connection.h"
#include "daymark/net/http/retry.h"

namespace daymark::authority {

namespace {

constexpr std::string_view cbor_type = "application/cbor";
constexpr std::string_view json_type = "application/json";

/// More than any fleet has; an authority that never ends a list must not keep its client for ever.
constexpr int pages_max = 4096;

/// A million leaves take their time.
constexpr net::HttpLimits drafting_patience{.answer_timeout = minutes(10)};

/// A list of byte strings, each of which `parse` reads.
template <class Item>
Result<std::vector<Item>> parse_items(ByteView body, Result<Item> (*parse)(ByteView)) {
  constexpr std::size_t item_max = 16UL << 10U;
  cbor::Reader reader(body);
  const auto read = [&](cbor::Reader& in) -> Result<Item> {
    DAYMARK_TRY(const ByteView encoded, in.read_bytes(1, item_max));
    return parse(encoded);
  };
  DAYMARK_TRY(std::vector<Item> out, cbor::read_list(reader, waiting_chips_max, read));
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

}  // namespace

Outcome<std::string> checked_body(net::HttpResponse response, const std::string& url) {
  if (response.status == 200) return std::move(response.body);
  if (response.content_type.starts_with("text/html")) {
    const Errc code = response.status >= 500 ? errc::net_unreachable : errc::net_status;
    return refuse(response.status == 404 ? errc::authority_not_found : code, url,
                  fmt::format("a proxy or web server responded with status {}", response.status));
  }
  return refuse(response.status == 404 ? errc::authority_not_found : errc::authority_refused, url,
                error_sentence(response.body));
}

struct AuthorityClient::KeptConnection {
  explicit KeptConnection(const net::HttpAccess& access) : connection(access) {}

  Mutex mutex;
  net::HttpConnection connection DAYMARK_GUARDED_BY(mutex);
};

AuthorityClient AuthorityClient::keeping_connection() const {
  AuthorityClient out = *this;
  out.kept_ = std::make_shared<KeptConnection>(access_);
  return out;
}

void AuthorityClient::close_connection() const {
  if (!kept_) return;
  const MutexLock lock(kept_->mutex);
  kept_->connection.close();
}

Outcome<net::HttpResponse> AuthorityClient::exchange(std::string_view method,
                                                     const std::string& path,
                                                     const net::HttpContent& content,
                                                     const net::HttpLimits& limits) const {
  const std::string url = url_ + path;
  return net::send_with_retries(method, [&] {
    if (!kept_) return net::http_send(method, url, content, access_, limits);
    const MutexLock lock(kept_->mutex);
    return kept_->connection.send({method, url, content, limits});
  });
}

Outcome<std::string> AuthorityClient::send(std::string_view method, const std::string& path,
                                           const net::HttpContent& content,
                                           const net::HttpLimits& limits) const {
  DAYMARK_TRY(net::HttpResponse response, exchange(method, path, content, limits));
  return checked_body(std::move(response), url_ + path);
}

Outcome<std::string> AuthorityClient::get(const std::string& path) const {
  return send("GET", path, {}, {});
}

Outcome<std::string> AuthorityClient::post(const std::string& path, ByteView body,
                                           std::string_view type,
                                           const net::HttpLimits& limits) const {
  return send("POST", path, {text_of(body), type}, limits);
}

Outcome<std::vector<Byte>> AuthorityClient::charter() const {
  DAYMARK_TRY(const std::string body, get("/charter"));
  const ByteView bytes = bytes_of(body);
  return std::vector<Byte>(bytes.begin(), bytes.end());
}

Outcome<std::string> AuthorityClient::submit(ByteView order_file) const {
  return post("/orders", order_file, cbor_type);
}

Outcome<std::vector<governor::OrderParts>> AuthorityClient::feed(const ChipId& chip,
                                                                 std::uint64_t fleet_seq,
                                                                 std::uint64_t own_seq) const {
  std::vector<governor::OrderParts> out;
  FeedPosition at{fleet_seq, own_seq};
  for (int pages = 0; pages < pages_max; ++pages) {
    DAYMARK_TRY(const std::string body,
                get(fmt::format("/feed?chip={}&fleet={}&own={}", to_hex(chip.view()), at.fleet_seq,
                                at.own_seq)));
    DAYMARK_TRY(FeedAnswer page, about(parse_feed_answer(bytes_of(body)), url_ + "/feed"));
    std::ranges::move(page.orders, std::back_inserter(out));
    if (!page.next) return out;
    if (!is_onward(at, *page.next)) break;
    at = *page.next;
  }
  return refuse(errc::authority_list_endless, url_ + "/feed");
}

Outcome<std::vector<governor::OrderParts>> AuthorityClient::orders_for(
    const ChipId& chip, const Digest& charter) const {
  DAYMARK_TRY(const std::string body,
              get(fmt::format("/feed?chip={}&charter={}", to_hex(chip.view()), to_hex(charter))));
  DAYMARK_TRY(FeedAnswer page, about(parse_feed_answer(bytes_of(body)), url_ + "/feed"));
  // Who passes over the charter answers with the feed from its start, and with more pages.
  return page.next ? feed(chip, 0, 0) : std::move(page.orders);
}

Outcome<ListAnswer> AuthorityClient::list_page(const std::string& path,
                                               const std::string& cursor) const {
  DAYMARK_TRY(const std::string body,
              get(cursor.empty() ? path : fmt::format("{}?after={}", path, cursor)));
  return about(parse_list_answer(body), url_ + path);
}

Outcome<void> AuthorityClient::each_leaf(const Digest& root, const TakeBytes& take) const {
  const std::string path = "/batches/" + to_hex(root) + "/leaves";
  std::uint64_t after = 0;
  for (int pages = 0; pages < pages_max; ++pages) {
    DAYMARK_TRY(const std::string body, get(fmt::format("{}?after={}", path, after)));
    DAYMARK_TRY(const LeavesAnswer page, about(parse_leaves_answer(bytes_of(body)), url_ + path));
    for (const std::vector<Byte>& leaf : page.leaves)
      DAYMARK_CHECK(take(leaf));
    if (!page.next) return {};
    if (*page.next != after + page.leaves.size() || page.leaves.empty()) break;
    after = *page.next;
  }
  return refuse(errc::authority_list_endless, url_ + path);
}

Outcome<std::string> AuthorityClient::list(const std::string& path) const {
  std::string out = "{\"items\":[";
  std::string cursor;
  for (int pages = 0; pages < pages_max; ++pages) {
    DAYMARK_TRY(const ListAnswer page, list_page(path, cursor));
    for (const std::string& item : page.items)
      out += (out.ends_with('[') ? "" : ",") + item;
    if (page.next.empty()) return out + "]}";
    if (page.items.empty() || page.next == cursor) break;
    cursor = page.next;
  }
  return refuse(errc::authority_list_endless, url_ + path);
}

Outcome<std::vector<AppealParts>> AuthorityClient::appeals(const Digest& order) const {
  const std::string path = "/orders/" + to_hex(order) + "/appeals";
  DAYMARK_TRY(const std::string body, get(path));
  return about(parse_appeals_answer(bytes_of(body)), url_ + path);
}

Outcome<std::string> AuthorityClient::submit_appeal(ByteView envelope) const {
  return post("/appeals", envelope, cbor_type);
}

Outcome<std::string> AuthorityClient::take_in(const Handover& handover) const {
  return post("/chips", print_handover(handover), cbor_type);
}

Outcome<std::string> AuthorityClient::submit_finding(ByteView file) const {
  return post("/findings", file, cbor_type);
}

Outcome<FindingParts> AuthorityClient::finding(const Digest& hash) const {
  const std::string path = "/findings/" + to_hex(hash);
  DAYMARK_TRY(const std::string body, get(path));
  return about(parse_finding_answer(bytes_of(body)), url_ + path);
}

Outcome<governor::OrderParts> AuthorityClient::message(const std::string& order_hash) const {
  const std::string path = "/orders/" + order_hash + "/message";
  DAYMARK_TRY(const std::string body, get(path));
  return about(parse_message_answer(bytes_of(body)), url_ + path);
}

Outcome<governor::OrderParts> AuthorityClient::message(const Digest& order,
                                                       const ChipId& chip) const {
  const std::string path = "/orders/" + to_hex(order) + "/message?chip=" + to_hex(chip.view());
  DAYMARK_TRY(const std::string body, get(path));
  return about(parse_message_answer(bytes_of(body)), url_ + path);
}

Outcome<std::optional<governor::LeafParts>> AuthorityClient::leaf(const ChipId& chip) const {
  const std::string path = "/leaves/" + to_hex(chip.view());
  const Outcome<std::string> body = get(path);
  if (!body && body.error().error.code == errc::authority_not_found) {
    return std::optional<governor::LeafParts>{};
  }
  if (!body) return std::unexpected(body.error());
  DAYMARK_TRY(governor::LeafParts parts, about(parse_leaf_answer(bytes_of(*body)), url_ + path));
  return std::optional(std::move(parts));
}

Outcome<governor::LeafParts> AuthorityClient::leaf(const ChipId& chip,
                                                   std::uint64_t licence) const {
  const std::string path = fmt::format("/leaves/{}/{}", to_hex(chip.view()), licence);
  DAYMARK_TRY(const std::string body, get(path));
  return about(parse_leaf_answer(bytes_of(body)), url_ + path);
}

Outcome<DraftedBatch> AuthorityClient::draft_batch(const std::string& terms_json) const {
  DAYMARK_TRY(const std::string body,
              post("/batches", bytes_of(terms_json), json_type, drafting_patience));
  return about(parse_batch_answer(bytes_of(body)), url_ + "/batches");
}

Outcome<std::optional<DraftedBatch>> AuthorityClient::open_draft() const {
  const std::string path = "/batches/draft";
  const Outcome<std::string> body = get(path);
  if (!body && body.error().error.code == errc::authority_not_found) {
    return std::optional<DraftedBatch>{};
  }
  if (!body) return std::unexpected(body.error());
  DAYMARK_TRY(DraftedBatch draft, about(parse_batch_answer(bytes_of(*body)), url_ + path));
  return std::optional(std::move(draft));
}

Outcome<std::string> AuthorityClient::sign_draft(ByteView order_file) const {
  return post("/batches/draft", order_file, cbor_type);
}

Outcome<void> AuthorityClient::post_renewal(ByteView request) const {
  DAYMARK_CHECK(post("/renewals", request, cbor_type));
  return {};
}

Outcome<std::vector<Result<Digest>>> AuthorityClient::post_renewals(
    std::span<const ByteView> requests) const {
  const std::string path = "/renewals/group";
  DAYMARK_TRY(const std::string body, post(path, print_renewal_group(requests), cbor_type));
  DAYMARK_TRY(auto verdicts, about(parse_renewal_answer(bytes_of(body)), url_ + path));
  if (verdicts.size() != requests.size()) return refuse(errc::cbor_length, url_ + path);
  return verdicts;
}

Outcome<void> AuthorityClient::post_receipt(ByteView receipt) const {
  DAYMARK_CHECK(post("/receipts", receipt, cbor_type));
  return {};
}

Outcome<std::string> AuthorityClient::post_attestation(ByteView attestation) const {
  return post("/attestations", attestation, cbor_type);
}

Outcome<void> AuthorityClient::post_ranging(const ChipId& chip,
                                            const std::vector<std::vector<Byte>>& receipts) const {
  DAYMARK_CHECK(
      post("/ranging/" + to_hex(chip.view()), cbor::print_byte_strings(receipts), cbor_type));
  return {};
}

Outcome<void> AuthorityClient::join_as_host(const Digest& credential_hash) const {
  const std::string body = fmt::format(R"({{"sha256":"{}","as":"host"}})", to_hex(credential_hash));
  DAYMARK_CHECK(post("/join", bytes_of(body), json_type));
  return {};
}

Outcome<void> AuthorityClient::join(const Digest& credential_hash) const {
  const std::string body = fmt::format(R"({{"sha256":"{}"}})", to_hex(credential_hash));
  DAYMARK_CHECK(post("/join", bytes_of(body), json_type));
  return {};
}

Outcome<std::vector<Admission>> AuthorityClient::admissions() const {
  DAYMARK_TRY(const std::string body,
              send("GET", fmt::format("/admissions?limit={}", waiting_chips_max), {},
                   {.answer_max = 64UL << 20}));
  return about(parse_items<Admission>(bytes_of(body), parse_admission), url_ + "/admissions");
}

Outcome<bool> AuthorityClient::post_admission(const Admission& admission) const {
  DAYMARK_TRY(const std::string body, post("/admissions", print_admission(admission), cbor_type));
  DAYMARK_TRY(const auto document, about(parse_json(body), url_));
  DAYMARK_TRY(const auto* enrolled, about(required_field(document, "enrolled"), url_));
  return *enrolled == true;
}

Outcome<std::vector<Outcome<bool>>> AuthorityClient::post_admissions(
    std::span<const Admission> admissions) const {
  std::vector<std::vector<Byte>> messages;
  std::ranges::transform(admissions, std::back_inserter(messages), print_admission);
  const auto body = post("/admissions/group", cbor::print_byte_strings(messages), cbor_type,
                         {.answer_timeout = minutes(2)});
  std::vector<Outcome<bool>> out;
  // An authority of an earlier release takes one at a time.
  if (!body && body.error().error.code == errc::authority_not_found) {
    for (const Admission& one : admissions)
      out.push_back(post_admission(one));
    return out;
  }
  if (!body) return std::unexpected(body.error());
  DAYMARK_TRY(const auto document, about(parse_json(*body), url_));
  DAYMARK_TRY(const auto* items, about(required_field(document, "items"), url_));
  if (items->size() != admissions.size()) return refuse(errc::json_malformed, url_);
  for (const auto& item : *items) {
    const auto enrolled = required_field(item, "enrolled");
    out.push_back(enrolled ? Outcome<bool>(**enrolled == true)
                           : refuse(errc::authority_refused, url_ + "/admissions",
                                    error_sentence(print_json(item))));
  }
  return out;
}

Outcome<std::vector<Helper>> AuthorityClient::helpers() const {
  DAYMARK_TRY(const std::string body, get("/helpers"));
  return about(parse_items<Helper>(bytes_of(body), open_helper), url_ + "/helpers");
}

Outcome<std::vector<Helper>> AuthorityClient::invited_helpers() const {
  const Outcome<std::string> body = get("/helpers/invited");
  if (!body && body.error().error.code == errc::authority_not_found) return std::vector<Helper>();
  if (!body) return std::unexpected(body.error());
  return about(parse_items<Helper>(bytes_of(*body), open_helper), url_ + "/helpers/invited");
}

Outcome<std::string> AuthorityClient::decline(std::string_view kind, ByteView name) const {
  const std::string request = fmt::format(R"({{"{}":"{}"}})", kind, to_hex(name));
  DAYMARK_TRY(const std::string body, post("/declines", bytes_of(request), json_type));
  DAYMARK_TRY(const auto document, about(parse_json(body), url_));
  return about(required_text_field(document, "credential"), url_);
}

std::optional<Digest> AuthorityClient::credential_hash() const {
  const Result<Digest> hash = authority::credential_hash(access_.bearer);
  return hash ? std::optional(*hash) : std::nullopt;
}

Outcome<void> AuthorityClient::post_helper(ByteView message) const {
  DAYMARK_CHECK(post("/helpers", message, cbor_type));
  return {};
}

Outcome<void> AuthorityClient::post_verdict(const std::string& json) const {
  DAYMARK_CHECK(post("/verdicts", bytes_of(json), json_type));
  return {};
}

}  // namespace daymark::authority
