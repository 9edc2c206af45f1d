// Finds out what is new for hosts. A host for which nothing is new costs no query.
#pragma once

#include <map>
#include <unordered_map>

#include "daymark/authority/authority.h"
#include "daymark/authority/protocol/sync_message.h"

namespace daymark::authority::sync {

/// One sync, from its request to its response.
struct Exchange {
  Caller caller;
  Request request;
  Response response = {};
  std::map<Digest, std::size_t> order_indexes = {};  ///< Where each order is in the response.
};

/// Not thread-safe. The authority must outlive it. Errors: those of the records.
class NewsReader {
 public:
  explicit NewsReader(Authority& authority) : authority_(authority) {}

  /// Returns whether anything that hosts wait for has changed since the last call. It must be
  /// called before the first `read`.
  [[nodiscard]] Outcome<bool> refresh();

  /// When the setting for the collection of usage was issued, or 0 if there is none.
  [[nodiscard]] UnixMillis collection() const { return state_.collection; }

  /// The HTTP response for an exchange that has been read.
  [[nodiscard]] net::HttpResponse response_to(const Exchange& exchange) const;

  /// Adds the news to each response.
  [[nodiscard]] Outcome<void> read(std::span<Exchange* const> exchanges);

 private:
  struct FleetState {
    std::uint64_t orders = 0;
    std::uint64_t appeals = 0;
    std::uint64_t chips = 0;
    Digest charter{};
    Digest batch{};
    Tag helpers{};
    UnixMillis collection;

    friend bool operator==(const FleetState&, const FleetState&) = default;
  };

  struct KnownChip {
    std::uint64_t slot = 0;
    /// It only shows that a host has no news. Before any are sent, the store is asked again.
    std::string host;
  };

  struct KnownOrder {
    governor::OrderParts parts;
    Tag tag{};
  };

  /// Only the IDs of enrolled GPUs are inserted, and they are hashes already.
  struct ChipHash {
    std::size_t operator()(const ChipId& chip) const {
      return get_big_endian<std::uint64_t>(std::span(chip.bytes).first<8>());
    }
  };

  [[nodiscard]] Outcome<bool> is_up_to_date(const Caller& caller, const Subscription& wanted);
  [[nodiscard]] bool wants_leaf(const Subscription& wanted) const;
  [[nodiscard]] Outcome<void> add_chip_news(Exchange& exchange, const Subscription& wanted,
                                            const std::string& host);
  [[nodiscard]] Outcome<void> add_orders(Exchange& exchange, const Subscription& wanted);
  [[nodiscard]] Outcome<void> add_leaf(Exchange& exchange, const Subscription& wanted,
                                       std::uint64_t slot);
  [[nodiscard]] Outcome<void> add_appeals(Exchange& exchange);
  [[nodiscard]] Outcome<std::size_t> include_order(Exchange& exchange, const Digest& hash);
  [[nodiscard]] Outcome<const KnownOrder*> known_order(const Digest& hash);
  [[nodiscard]] Outcome<Tag> tag_of_orders(std::span<const Digest> hashes);
  [[nodiscard]] Outcome<std::optional<LeafRecord>> newest_leaf(const ChipId& chip,
                                                               std::uint64_t slot);

  Authority& authority_;
  FleetState state_;
  UnixMillis now_;
  IssuedBatch batch_;  ///< The newest public one. Its number is 0 if there is none.
  std::vector<Byte> helpers_;
  std::unordered_map<ChipId, KnownChip, ChipHash> chips_;
  std::map<Digest, KnownOrder> orders_;
  std::map<Digest, std::vector<StoredAppeal>> appeals_;
  std::map<std::uint64_t, std::vector<ArchivedLeaf>> pages_;  ///< Of `batch_`, by their first slot.
  std::unique_ptr<order::Leaf> leaf_ = std::make_unique<order::Leaf>();
};

}  // namespace daymark::authority::sync
