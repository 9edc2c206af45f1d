#include "daymark/authority/client/bundle_collector.h"

#include <cstdint>
#include <string_view>
#include <utility>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/base/log.h"
#include "daymark/bundle/builder.h"
#include "daymark/cbor/items.h"
#include "daymark/order/errors.h"

namespace daymark::client {

namespace {

using Documents = std::vector<std::vector<Byte>>;

std::vector<Byte> copy_bytes(std::string_view text) {
  const ByteView bytes = bytes_of(text);
  return {bytes.begin(), bytes.end()};
}

class BundleCollector {
 public:
  BundleCollector(const authority::AuthorityClient& server, const ChipId& chip,
                  bundle::Builder& builder)
      : server_(server), chip_(chip), route_("/chips/" + to_hex(chip.view())), builder_(builder) {}

  Outcome<void> collect(std::vector<Byte> attestation) {
    // The attestation is fetched first, because the bundle covers only what happened before it.
    if (attestation.empty()) {
      DAYMARK_TRY(attestation, latest_attestation());
    }
    builder_.add_attestation(attestation);
    DAYMARK_TRY(Documents receipts, fetch_documents("/receipts"));
    DAYMARK_CHECK(add_orders(receipts));
    DAYMARK_CHECK(add_charters());
    DAYMARK_CHECK(add_leaf(attestation));
    for (std::vector<Byte>& receipt : receipts)
      builder_.add_receipt(std::move(receipt));
    return add_round_trips();
  }

 private:
  [[nodiscard]] Outcome<std::vector<Byte>> latest_attestation() const {
    const Outcome<std::string> answer = server_.get(route_ + "/attestation");
    if (answer) return copy_bytes(*answer);
    if (answer.error().error.code != errc::authority_not_found)
      return std::unexpected(answer.error());
    return refuse(
        errc::authority_not_found, server_.url(),
        "It has no attestation from this GPU. A new GPU sends its first one within a minute");
  }

  /// The feed lists the orders that have a sequence number. The others are found through the
  /// chip's receipts.
  Outcome<void> add_orders(const Documents& receipts) {
    DAYMARK_TRY(const auto orders, server_.feed(chip_, 0, 0));
    for (const governor::OrderParts& order : orders)
      DAYMARK_CHECK(builder_.add_order(order));
    for (const std::vector<Byte>& receipt : receipts) {
      const auto order = bundle::receipted_order(receipt);
      if (!order || builder_.has_order(*order)) continue;
      DAYMARK_TRY(const governor::OrderParts message, server_.message(*order, chip_));
      DAYMARK_CHECK(builder_.add_order(message));
    }
    return {};
  }

  /// The first charter is not in any order, because the authority was started with it.
  Outcome<void> add_charters() {
    while (const std::optional<Digest> missing = builder_.missing_charter()) {
      DAYMARK_TRY(const std::string charter, server_.get("/charter?hash=" + to_hex(*missing)));
      // An older authority ignores the hash and returns the current charter.
      if (crypto::sha256(bytes_of(charter)) != *missing) {
        return refuse(errc::order_charter, to_hex(*missing), "pass this charter with --charter");
      }
      DAYMARK_CHECK(builder_.add_charter(copy_bytes(charter)));
    }
    return {};
  }

  Outcome<void> add_leaf(ByteView attestation) {
    DAYMARK_TRY(const std::uint64_t licence, bundle::attested_licence(attestation));
    if (licence == 0) return {};
    DAYMARK_TRY(const governor::LeafParts leaf, server_.leaf(chip_, licence));
    DAYMARK_TRY(const order::SignedOrder batch,
                about(order::parse_signed_order(leaf.batch.envelope), "batch"));
    return builder_.add_leaf(leaf.batch, {leaf.leaf, leaf.index, {batch.order.count}, leaf.path});
  }

  /// Earlier versions of the authority stored receipts unverified, so invalid ones are skipped.
  Outcome<void> add_round_trips() {
    Outcome<Documents> receipts = fetch_documents("/ranging");
    if (!receipts && receipts.error().detail.contains(sentence(errc::authority_role_denied))) {
      write_log(LogLevel::warning, "bundle",
                "the bundle has no location, because you may not read the GPU's round trips");
      return {};
    }
    if (!receipts) return std::unexpected(receipts.error());
    for (std::vector<Byte>& receipt : *receipts) {
      const Outcome<void> added = builder_.add_verified_ranging(std::move(receipt), chip_);
      if (added) continue;
      write_log(LogLevel::warning, "bundle", "omitted from the bundle: " + describe(added.error()));
    }
    return {};
  }

  [[nodiscard]] Outcome<Documents> fetch_documents(const char* list) const {
    DAYMARK_TRY(const std::string body, server_.get(route_ + list));
    cbor::Reader reader(bytes_of(body));
    return about(cbor::read_byte_strings(reader, body.size(), 4096), list);
  }

  const authority::AuthorityClient& server_;
  ChipId chip_;
  std::string route_;
  bundle::Builder& builder_;
};

}  // namespace

Outcome<std::vector<Byte>> collect_bundle(const authority::AuthorityClient& server,
                                          const BundleRequest& request) {
  DAYMARK_TRY(std::vector<Byte> charter, request.charter ? *request.charter : server.charter());
  DAYMARK_TRY(bundle::Builder builder, bundle::Builder::begin(std::move(charter)));
  DAYMARK_CHECK(BundleCollector(server, request.chip, builder).collect(request.attestation));
  if (request.device) {
    DAYMARK_CHECK(builder.add_device(request.device->report, request.device->chain));
  }
  DAYMARK_TRY(const auto parts, std::move(builder).finish());
  return bundle::print_bundle(parts);
}

}  // namespace daymark::client
