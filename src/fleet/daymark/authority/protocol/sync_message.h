// The request and the response of POST /sync (docs/spec/sync.md). Nothing here is verified.
#pragma once

#include <optional>
#include <vector>

#include "daymark/authority/protocol/answers.h"

namespace daymark::authority::sync {

inline constexpr std::size_t request_bytes_max = 1UL << 20;
inline constexpr std::size_t subscriptions_max = 1024;
inline constexpr std::size_t statements_max = 512;
/// Less than the minute after which many proxies and load balancers close a silent connection.
inline constexpr Millis wait_max = seconds(55);

/// A response has this header once the fleet has a setting for the collection of usage. Its value
/// is the time at which the setting was issued, in milliseconds. Earlier releases ignore it.
inline constexpr std::string_view collection_header = "Daymark-Usage-Collection";

/// Stands for what a host has already received. It is all zeros before the first response.
using Tag = ByteArray<16>;

[[nodiscard]] Tag tag_of(ByteView content);

enum class Kind : std::uint8_t { renewal = 1, attestation, receipt, ranging, name, summary };

/// Something that a host hands in for one GPU.
struct Statement {
  Kind kind = Kind::renewal;  ///< A later release may send other values.
  ChipId chip;
  std::vector<Byte> body;
};

/// What a host wants to hear about one GPU.
struct Subscription {
  ChipId chip;
  Digest charter{};  ///< The hash of the charter that the GPU holds.
  Tag orders{};
  Digest request{};         ///< The hash of its open renewal request, or zeros.
  std::uint64_t batch = 0;  ///< The last batch in which an answer to that request was looked for.

  friend bool operator==(const Subscription&, const Subscription&) = default;
};

struct Request {
  Millis wait = {};  ///< How long the authority may wait for news.
  Tag helpers{};
  std::vector<Subscription> subscriptions = {};
  std::vector<Digest> suspensions = {};  ///< Those against which the host knows of no appeal.
  std::vector<Statement> statements = {};
};

/// What became of a statement.
struct Verdict {
  Errc error{};  ///< 0 if the statement is stored durably.
  /// errc::authority_attestation_fork, errc::authority_not_found if the summary before this one is
  /// missing, or 0.
  Errc finding{};
};

struct OrderNews {
  ChipId chip;
  Tag tag{};
  Errc error{};
  std::vector<std::size_t> orders = {};  ///< All that count, as indexes into Response::orders.
};

struct LeafWithPath {
  std::size_t order = 0;  ///< An index into Response::orders.
  std::vector<Byte> leaf;
  LeafIndex index;
  std::vector<Digest> path;
};

struct LeafNews {
  ChipId chip;
  std::uint64_t batch = 0;
  Errc error{};
  std::optional<LeafWithPath> leaf = {};  ///< None if the batch has nothing for the request.
};

struct AppealNews {
  Digest suspension{};
  AppealParts appeal;
};

struct Response {
  std::vector<Verdict> verdicts;             ///< One for each statement.
  std::vector<governor::OrderParts> orders;  ///< Each appears once, however many GPUs need it.
  std::vector<OrderNews> order_news;
  std::vector<LeafNews> leaf_news;
  std::vector<AppealNews> appeals;
  std::vector<Byte> helpers;  ///< The body of GET /helpers?mirrors=1, or empty if unchanged.

  [[nodiscard]] bool empty() const {
    return verdicts.empty() && order_news.empty() && leaf_news.empty() && appeals.empty() &&
           helpers.empty();
  }
};

// The parsers accept only what the printers write, and check every index. Errors: errc::cbor_*.
[[nodiscard]] std::vector<Byte> print_request(const Request& request);
[[nodiscard]] Result<Request> parse_request(ByteView body);
[[nodiscard]] std::vector<Byte> print_response(const Response& response);
[[nodiscard]] Result<Response> parse_response(ByteView body);

}  // namespace daymark::authority::sync
